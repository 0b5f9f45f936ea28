openapi: 3.1.0
info: { title: Reminders, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/sales/{saleId}/reminder-offer:
    get:
      operationId: getReminderOffer
      summary: Whether buyers can ask for a reminder
      description: Caches may keep the answer for 30 seconds.
      security: []
      x-roles: []
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '200':
          description: The offer.
          content: { application/json: { schema: { $ref: '#/components/schemas/ReminderOffer' } } }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/sales/{saleId}/reminder:
    get:
      operationId: getReminder
      x-forward: { to: notification }
      summary: The caller's reminder for this sale
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '200':
          description: The reminder. Its state is `none` if the caller has none.
          content: { application/json: { schema: { $ref: '#/components/schemas/Reminder' } } }
    put:
      operationId: setReminder
      summary: Ask for a mail shortly before the opening
      description: |-
        The mail goes to the address of the login, in the language of `setMessageSettings`. The account must be in the sale's
        audience, and the opening more than a minute away. An account has one reminder for each sale: asking again, also after
        deleting it, brings no second mail.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '200':
          description: The reminder.
          content: { application/json: { schema: { $ref: '#/components/schemas/Reminder' } } }
        '403': { $ref: 'problems.yaml#/components/responses/WishForbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }
        '409': { $ref: '#/components/responses/NoReminder' }
    delete:
      operationId: deleteReminder
      x-forward: { to: notification }
      summary: Stop the reminder, and its corrections
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '204':
          description: The account has no reminder for this sale.

  /v1/reminders/{id}/stop:
    get:
      operationId: getStopPage
      summary: The page behind the link in a reminder
      description: Changes nothing, because mail scanners open links. Its button calls `stopReminder`.
      security: []
      x-roles: []
      parameters: [{ $ref: '#/components/parameters/ReminderToken' }]
      responses:
        '200':
          description: A page in the buyer's language. It also says so if the link is not valid.
          content: { text/html: { schema: {} } }
    post:
      operationId: stopReminder
      summary: Stop a reminder by the link in its mail
      description: Mail programs call it for one-click unsubscribing (RFC 8058). The id is secret, so no login is needed.
      security: []
      x-roles: []
      parameters: [{ $ref: '#/components/parameters/ReminderToken' }]
      requestBody:
        required: false
        x-max-bytes: 65536
        description: '`List-Unsubscribe=One-Click`. It is not read.'
        content:
          application/x-www-form-urlencoded: { schema: { type: object } }
          multipart/form-data: { schema: { type: object } }
      responses:
        '200':
          description: A page in the buyer's language. It also says so if the link is not valid.
          content: { text/html: { schema: {} } }

  /v1/admin/sales/{id}/reminders:
    get:
      operationId: getSaleReminders
      tags: [Admin]
      summary: How many buyers have asked for a reminder
      description: The reminders are deleted 30 days after the sale's end, and then count no longer.
      x-roles: [merchant, approver, operator, auditor]
      x-rights: [manage-sales]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: Each buyer is in one of the counts.
          content: { application/json: { schema: { $ref: '#/components/schemas/ReminderCounts' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    ReminderToken:
      name: id
      in: path
      required: true
      description: The secret in the link, of 128 random bits.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  responses:
    NoReminder:
      description: No reminder can be sent; `reason` says why.
      x-codes: [INVALID_TRANSITION]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: 'problems.yaml#/components/schemas/Problem' }
              - type: object
                required: [code, reason]
                properties:
                  code: { type: string, enum: [INVALID_TRANSITION] }
                  reason: { type: string, enum: [no-mail, no-address, too-late, rehearsal] }

  schemas:
    ReminderOffer:
      type: object
      required: [available]
      properties:
        available: { type: boolean, description: 'The platform sends reminders, and it is not too late for one.' }
    Reminder:
      type: object
      required: [saleId, state]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        state:
          type: string
          enum: [none, waiting, sent, failed]
          description: '`failed`: the mail server has refused the address.'
    ReminderCounts:
      type: object
      required: [available, waiting, sent, dropped, failed, stopped]
      properties:
        available: { type: boolean, description: Whether the platform sends reminders. }
        waiting: { type: integer }
        sent: { type: integer }
        dropped:
          type: integer
          description: 'Not sent, because the sale was withdrawn, or because the mail had not left a minute before the opening.'
        failed: { type: integer, description: The mail server has refused the address. }
        stopped: { type: integer, description: The buyer took it back before it was sent. }

openapi: 3.1.0
info: { title: Reminders, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/sales/{saleId}/reminder-offer:
    get:
      operationId: getReminderOffer
      summary: Check whether a sale offers reminders
      description: Cacheable for 30 seconds.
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
      summary: Get your reminder for a sale
      description: Offer a reminder only if the response has `notifiedBy`.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '200':
          description: The reminder. Its state is `none` if the caller has none.
          content: { application/json: { schema: { $ref: '#/components/schemas/Reminder' } } }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }
    put:
      operationId: setReminder
      summary: Request a reminder before a sale opens
      description: |-
        The email goes to the buyer's login address, in the language chosen with `setMessageSettings`. If Floodgate
        can't email the buyer, a shop with `notifiesWinners` gets the event `reminder.due` instead.

        The buyer must be in the sale's audience, and the opening must be more than a minute away. Each account gets
        one reminder per sale, even if it deletes the reminder and asks again.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '200':
          description: The reminder.
          content: { application/json: { schema: { $ref: '#/components/schemas/Reminder' } } }
        '403': { $ref: 'problems.yaml#/components/responses/BuyerForbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }
        '409': { $ref: '#/components/responses/NoReminder' }
    delete:
      operationId: deleteReminder
      x-forward: { to: notification }
      summary: Cancel your reminder and its follow-ups
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '204':
          description: The account has no reminder for this sale.

  /v1/reminders/{id}/stop:
    get:
      operationId: getStopPage
      summary: Get a reminder's unsubscribe page
      description: Changes nothing, because email scanners open links. Its button calls `stopReminder`.
      security: []
      x-roles: []
      parameters: [{ $ref: '#/components/parameters/ReminderToken' }]
      responses:
        '200':
          description: A page in the buyer's language, even if the link is invalid.
          content: { text/html: { schema: {} } }
    post:
      operationId: stopReminder
      summary: Unsubscribe from a reminder
      description: Email clients call this for one-click unsubscribe (RFC 8058). The ID is secret, so no login is needed.
      security: []
      x-roles: []
      parameters: [{ $ref: '#/components/parameters/ReminderToken' }]
      requestBody:
        required: false
        x-max-bytes: 65536
        description: '`List-Unsubscribe=One-Click`. The body is ignored.'
        content:
          application/x-www-form-urlencoded: { schema: { type: object } }
          multipart/form-data: { schema: { type: object } }
      responses:
        '200':
          description: A page in the buyer's language, even if the link is invalid.
          content: { text/html: { schema: {} } }

  /v1/admin/sales/{id}/reminders:
    get:
      operationId: getSaleReminders
      tags: [Admin]
      summary: Count a sale's reminders
      description: Reminders are deleted 30 days after the sale ends, and are no longer counted after that.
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
      description: The link's random 128-bit secret.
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
        available:
          { type: boolean, description: Whether Floodgate or the shop sends reminders and there is still time for one. }
    Reminder:
      type: object
      required: [saleId, state]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        state:
          type: string
          enum: [none, waiting, sent, failed]
          description: '`failed`: the mail server rejected the address.'
        notifiedBy:
          type: string
          enum: [email, shop]
          description: How the reminder reaches this buyer, or would if they asked for one. Absent if nothing can reach them.
    ReminderCounts:
      type: object
      required: [available, waiting, sent, dropped, failed, stopped]
      properties:
        available: { type: boolean, description: Whether Floodgate or the shop sends reminders. }
        waiting: { type: integer }
        sent: { type: integer, description: Emailed or passed to the shop as an event. }
        dropped:
          type: integer
          description: Not sent, because the sale was cancelled or the email was still queued a minute before the opening.
        failed: { type: integer, description: The mail server rejected the address. }
        stopped: { type: integer, description: Cancelled by the buyer before it was sent. }

openapi: 3.1.0
info: { title: Mails to buyers, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/orders/{id}/mails:
    get:
      operationId: listOrderMails
      x-forward: { to: notification }
      summary: List an order's emails and their delivery status
      description: Oldest first. An email is listed for 30 days after it was written, or until its buyer is erased.
      x-roles: [merchant, approver, operator, auditor, support]
      x-rights: [read-orders]
      parameters: [{ $ref: 'common.yaml#/components/parameters/OrderId' }]
      responses:
        '200':
          description: The emails. Merchants see only their own sales.
          content: { application/json: { schema: { $ref: '#/components/schemas/BuyerMails' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/orders/{id}/mails/send-again:
    post:
      operationId: sendMailAgain
      x-forward: { to: notification }
      summary: Resend an order email
      description: Sends the original text to the buyer's current address, up to five times per email. Recorded in the audit log as `send-mail-again`.
      x-roles: [merchant, operator, support]
      parameters: [{ $ref: 'common.yaml#/components/parameters/OrderId' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/MailRepetition' } } }
      responses:
        '202':
          description: The email is queued.
          content: { application/json: { schema: { $ref: '#/components/schemas/BuyerMails' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: '#/components/responses/MailNotRepeatable' }

  /v1/admin/persons/{accountId}/mails:
    get:
      operationId: listPersonMails
      summary: List a buyer's sale emails and their delivery status
      description: |-
        Returns the latest 50, newest first: reminders, queue updates, and the latest email from each raffle that the
        account hasn't won. Login emails aren't listed. For order emails, use `listOrderMails`.
      x-roles: [operator, support]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AccountId' }
        - { $ref: 'persons.yaml#/components/parameters/CustomerOf' }
      responses:
        '200':
          description: The emails.
          content: { application/json: { schema: { $ref: '#/components/schemas/BuyerMails' } } }

  /v1/admin/mail-preview:
    get:
      operationId: previewMail
      x-forward: { to: notification, timeoutSeconds: 5 }
      summary: Preview an email to buyers
      description: Uses the shop's current profile with a sample order and address.
      x-roles: [merchant, operator]
      parameters:
        - { $ref: '#/components/parameters/PreviewKind' }
        - { $ref: '#/components/parameters/PreviewLanguage' }
        - { $ref: '#/components/parameters/PreviewSale' }
      responses:
        '200':
          description: The email.
          content: { application/json: { schema: { $ref: '#/components/schemas/MailPreview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/test-mails:
    post:
      operationId: sendTestMail
      x-forward: { to: notification, timeoutSeconds: 20 }
      summary: Send a test email
      description: |-
        Makes one delivery attempt through the server that real emails of this kind use, with the subject and body
        marked as a test. A merchant or operator can make 50 attempts to five different addresses in any 24 hours, and
        then gets 429. Recorded in the audit log as `send-test-mail`, with the recipient's domain.
      x-roles: [merchant, operator]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/TestMailInput' } } }
      responses:
        '200':
          description: Whether the mail server has accepted the email.
          content: { application/json: { schema: { $ref: '#/components/schemas/TestMail' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    PreviewKind: { name: kind, in: query, required: true, schema: { $ref: '#/components/schemas/MailKind' } }
    PreviewLanguage: { name: language, in: query, schema: { $ref: '#/components/schemas/MailLanguage' } }
    PreviewSale:
      name: saleId
      in: query
      description: As in `sendTestMail`.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  responses:
    MailNotRepeatable:
      description: The email cannot be sent again; `reason` says why.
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
                  reason: { type: string, enum: [waiting, no-text, outdated, too-often] }

  schemas:
    MailKind:
      type: string
      enum:
        - login-code
        - login-link
        - reminder
        - reminder-moved
        - reminder-called-off
        - moved
        - called-off
        - queue-won
        - queue-price-changed
        - queue-waitlisted
        - queue-ended
        - queue-cancelled
        - raffle-entered
        - raffle-won
        - not-drawn
        - raffle-over
        - raffle-cancelled
        - created
        - to-collect
        - payment-due
        - extended
        - paid
        - address-missing
        - address-saved
        - fulfilled
        - collected
        - shipped
        - delivered
        - buyer-withdrew
        - part-refunded
        - refunded
        - closed
        - replaced
        - returned
        - kept
      description: '`paid` is the confirmation of an order. `docs/build/mails.md` lists the kinds by topic.'
    MailLanguage:
      type: string
      minLength: 1
      maxLength: 35
      description: "`en`, `zh-CN`, or a translation such as `de`. Defaults to the platform's `BUYER_LANGUAGE`."
    MailProblem:
      type: string
      description: |-
        Why an email hasn't been sent. Expect new values.

        - `recipient-refused`: the address does not exist, or is invalid
        - `no-address`: the buyer has no known address
        - `mailbox-unavailable`: the mailbox is temporarily unavailable, for example because it is full
        - `rejected`: the mail server rejected this email
        - `outage`: the mail server is down
        - `ceiling`: the hourly or daily limit for bulk email was reached
        - `error`: the platform could not render the email
        - `earlier-mail`: an earlier email about the order must be sent first
        - `too-late`: the reminder was still queued a minute before the opening
        - `stopped`: the buyer has stopped the reminder
        - `no-server`: the platform has no mail server
    BuyerMail:
      type: object
      required: [kind, saleId, state, canSendAgain]
      properties:
        id: { type: string, description: Identifies the email within its order. Absent in emails about sales. }
        kind:
          type: string
          description: 'As in `previewMail`. A pickup or a win has the general kind `created` or `fulfilled`, and a refund `closed`.'
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        saleTitle: { type: string, description: Only in emails about sales. }
        subject: { type: string, description: Only in emails about orders whose text is stored. }
        state:
          type: string
          enum: [waiting, sent, skipped, failed]
          description: '`sent`: the mail server has accepted it; it may still bounce, or count as spam. `skipped`: it was no longer true or wanted. `failed`: it is not retried.'
        problem: { $ref: '#/components/schemas/MailProblem' }
        error:
          { type: string, description: "A description of the last failure, such as the mail server's status codes." }
        createdAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        sentAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        timesSentAgain: { type: integer, minimum: 1, description: How many times staff have resent it. }
        canSendAgain: { type: boolean }
    BuyerMails:
      type: object
      required: [items, byMail]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/BuyerMail' } }
        byMail: { type: boolean, description: 'False if the messages to this buyer are only logged, and not listed.' }
        address:
          type: string
          description: Where the buyer's next email goes. Absent if no address is known. `[hidden]` for keys and roles that can't see recipients.
        serverDownSince: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    MailRepetition:
      type: object
      required: [mailId]
      properties:
        mailId:
          { type: string, minLength: 1, maxLength: 300, description: 'The `id` in `listOrderMails`, such as `paid`.' }
      additionalProperties: false
    MailPreview:
      type: object
      required: [from, replyTo, subject, text, html]
      properties:
        from:
          type: object
          required: [name, address]
          properties:
            name: { type: string }
            address: { type: [string, 'null'], description: Null if the platform has no mail server. }
        replyTo: { type: [string, 'null'] }
        subject: { type: string }
        text: { type: string }
        html: { type: string, description: A whole document with inline styles. Show it only in a sandboxed frame. }
    TestMailInput:
      type: object
      required: [kind, to]
      properties:
        kind: { $ref: '#/components/schemas/MailKind' }
        to: { type: string, minLength: 1, maxLength: 254, description: One email address. }
        language: { $ref: '#/components/schemas/MailLanguage' }
        saleId:
          allOf: [{ $ref: 'common.yaml#/components/schemas/Id' }]
          description: Uses this sale's shop and items. By default, the email has sample items and the caller's shop or, for an operator, the platform's only shop.
      additionalProperties: false
    TestMail:
      type: object
      required: [isSent]
      properties:
        isSent: { type: boolean }
        problem: { $ref: '#/components/schemas/MailProblem' }
        error:
          {
            type: string,
            description: "A description of the failure. Merchants get the mail server's codes, and operators its whole reply.",
          }

openapi: 3.1.0
info: { title: "The caller's account", version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/me:
    get:
      operationId: getMe
      summary: Get the current account
      description: Works for every role. Use it to decide which actions to show.
      x-roles: [buyer, merchant, approver, operator, auditor, support]
      x-rights: [place-orders, read-orders, report-money, hand-over, ship, manage-sales, publish-sales, read-figures]
      responses:
        '200':
          description: The caller.
          content: { application/json: { schema: { $ref: '#/components/schemas/Me' } } }

  /v1/me/logins:
    delete:
      operationId: logOutEverywhere
      summary: Log out on all devices
      description: |-
        Within five seconds, all gateways return 401 for every token issued to the account so far, including this one,
        and close their event streams. The buyer can log in again immediately, and keeps their orders and reservations.

        Tokens from a shop or identity provider are revoked by their `iat` claim. Returns 400 if the caller's token has
        none, or was signed with a shop's secret. The revocation is kept for 31 days, and doesn't end the session at
        the issuer.
      x-roles: [buyer]
      responses:
        '204':
          description: The tokens are revoked.
        '400': { $ref: 'problems.yaml#/components/responses/InvalidRequest' }

  /v1/me/reservations:
    get:
      operationId: listMyReservations
      summary: List your reservations, newest first
      x-roles: [buyer]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/SaleIdFilter' }
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: A page of reservations.
          content: { application/json: { schema: { $ref: 'reservations.yaml#/components/schemas/ReservationPage' } } }

  /v1/me/orders:
    get:
      operationId: listMyOrders
      summary: List your orders, newest first
      x-roles: [buyer]
      parameters:
        [{ $ref: 'common.yaml#/components/parameters/Limit' }, { $ref: 'common.yaml#/components/parameters/Cursor' }]
      responses:
        '200':
          description: A page of orders.
          content: { application/json: { schema: { $ref: 'orders.yaml#/components/schemas/OrderPage' } } }

  /v1/me/messages:
    get:
      operationId: getMessageSettings
      summary: Get the language and time zone of your order emails
      x-roles: [buyer]
      responses:
        '200':
          description: The settings.
          content: { application/json: { schema: { $ref: '#/components/schemas/MessageSettings' } } }
    put:
      operationId: setMessageSettings
      x-forward: { to: notification }
      summary: Set the language and time zone of your order emails
      x-roles: [buyer]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/MessageSettings' } } }
      responses:
        '200':
          description: The settings.
          content: { application/json: { schema: { $ref: '#/components/schemas/MessageSettings' } } }

components:
  schemas:
    MessageSettings:
      type: object
      required: [language]
      properties:
        language: { type: string, enum: [en, zh-CN] }
        translation:
          type: string
          minLength: 1
          maxLength: 35
          description: An additional language, such as `de`, that replaces `en` and has no effect with `zh-CN`. Unsupported languages are rejected. Omit it to remove the current one.
        timeZone:
          type: string
          maxLength: 64
          description: An IANA time zone, such as `Europe/Berlin`. Omit it to keep the current one.
        byMail:
          type: boolean
          description: True if the caller gets these messages by email, and absent otherwise. It is ignored in a request.
        mailAddress:
          type: string
          maxLength: 320
          description: The address that emails go to. Absent if unknown, or if the operator's mail server forwards them. Ignored in requests.
      additionalProperties: false
    Me:
      type: object
      required: [accountId, roles, merchantId, operations]
      properties:
        accountId: { $ref: 'common.yaml#/components/schemas/Account' }
        roles: { type: array, items: { type: string } }
        merchantId:
          type: string
          description: 'The merchant for whom the account acts, if it has the role `merchant`. Usually the account itself.'
        operations:
          type: object
          description: The operations that the caller may call, by `operationId`. `own` is for what belongs to the caller's merchant or account, `all` for what belongs to any merchant. Operations that a merchant needs `allowSelfPublishing` for are listed only with that permission.
          additionalProperties: { type: string, enum: [own, all] }

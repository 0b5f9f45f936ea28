openapi: 3.1.0
info: { title: The payment page, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/payments/{id}/page:
    post:
      operationId: usePaymentPage
      summary: Use the payment page
      description: |-
        For the page on which buyers choose between the providers. With a `provider`, the buyer pays there from now on, and `way`
        says how. The id of the payment is secret, so no login is needed.

        The buyer can change the provider until the money has arrived, also on another device. A change begins another payment,
        which `replacedBy` of the earlier ones names. Shop and goods have the names that they had when the sale was armed.
      security: []
      x-roles: []
      parameters: [{ $ref: '#/components/parameters/OpenPaymentId' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/PaymentPageRequest' } } }
      responses:
        '200':
          description: What the page shows.
          content: { application/json: { schema: { $ref: '#/components/schemas/PaymentPage' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  parameters:
    OpenPaymentId:
      name: id
      in: path
      required: true
      description: The `paymentId` of a started payment.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  schemas:
    PaymentPageRequest:
      type: object
      properties:
        provider: { type: string, minLength: 1, maxLength: 64 }
        device:
          type: string
          enum: [computer, phone, wechat]
          description: '`wechat`: the browser inside WeChat. Default: `computer`.'
        code: { type: string, minLength: 1, maxLength: 512, description: What WeChat added to the address of the page. }
      additionalProperties: false
    PaymentPage:
      type: object
      required: [paymentId, provider, providers, amount, expiresAt, state, returnUrl, way]
      properties:
        paymentId: { $ref: 'common.yaml#/components/schemas/Id' }
        provider: { type: string }
        providers: { type: array, items: { type: string }, description: All providers that take this amount. }
        amount: { $ref: 'common.yaml#/components/schemas/Money' }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        state:
          type: string
          enum: [open, paid, over]
          description: '`paid`: this payment or another one has paid the order. `over`: this payment can no longer be paid.'
        order:
          type: string
          enum: [payable, closing, paid, ended]
          description: '`closing`: no payment can begin, but money that is on its way may still pay the order. `ended`: it was closed or refunded.'
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        orderNumber: { type: string, description: 'The number that buyers see, such as `204-881-537`.' }
        isConfirming: { type: boolean, description: 'True: the buyer has paid, and the provider still confirms it.' }
        replacedBy:
          description: The payment with which the buyer can pay the order now, if it is not this one.
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Id' }, { type: 'null' }]
        shop:
          type: [string, 'null']
          description: 'The name of the shop, if it had a profile when the sale was armed.'
        goods:
          type: array
          items:
            type: object
            required: [title, quantity]
            properties: { title: { type: string }, quantity: { type: integer } }
        shipping:
          $ref: 'common.yaml#/components/schemas/Money'
          description: The shipping fee, which `amount` includes.
        charges:
          $ref: 'money.yaml#/components/schemas/Charges'
          description: 'All charges that `amount` includes. Absent: none.'
        inclTax: { type: boolean, description: 'True: an item has a tax rate above 0, which `amount` includes.' }
        returnUrl: { type: [string, 'null'] }
        way: { oneOf: [{ $ref: '#/components/schemas/PaymentWay' }, { type: 'null' }] }
    PaymentWay:
      type: object
      description: '`address`: open `url`. `code`: show `text` as a QR code for WeChat. `wechat`: call `getBrandWCPayRequest` with `parameters`.'
      required: [kind]
      properties:
        kind: { type: string, enum: [address, code, wechat] }
        url: { type: string }
        text: { type: string }
        parameters: { type: object, additionalProperties: { type: string } }

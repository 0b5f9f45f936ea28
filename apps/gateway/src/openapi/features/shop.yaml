openapi: 3.1.0
info: { title: "A merchant's shop", version: 1.0.0 }
tags: [{ name: Admin }]

paths:
  /v1/admin/shop:
    get:
      operationId: getShop
      summary: The profile of the caller's shop
      x-roles: [merchant]
      responses:
        '200':
          description: The profile.
          content: { application/json: { schema: { $ref: '#/components/schemas/Shop' } } }
        '400': { $ref: 'problems.yaml#/components/responses/InvalidRequest' }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
    put:
      operationId: saveShop
      summary: Set the profile of the caller's shop
      description: Replaces the whole profile. Mails and the pages of the merchant's sales show it within ten seconds, or a minute later behind a cache.
      x-roles: [merchant]
      requestBody:
        required: true
        x-max-bytes: 524288
        content: { application/json: { schema: { $ref: '#/components/schemas/ShopInput' } } }
      responses:
        '200':
          description: The profile.
          content: { application/json: { schema: { $ref: '#/components/schemas/Shop' } } }

components:
  schemas:
    ShopInput:
      type: object
      required: [name]
      properties:
        name: { type: string, minLength: 1 }
        legalName: { type: [string, 'null'], maxLength: 200, description: 'The seller on receipts. Absent: `name`.' }
        address:
          type: [array, 'null']
          minItems: 1
          maxItems: 6
          items: { type: string, minLength: 1, maxLength: 200 }
          description: The lines of the seller's postal address, for receipts. They are public.
        taxNumber: { type: [string, 'null'], maxLength: 50, description: 'For receipts, such as a VAT ID.' }
        logoUrl: { oneOf: [{ $ref: 'common.yaml#/components/schemas/PictureInput' }, { type: 'null' }] }
        faviconUrl:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/PictureInput' }, { type: 'null' }]
          description: "A square picture for the browser's tab. Absent: the first letter of `name`, on `accentColor`."
        accentColor:
          type: [string, 'null']
          description: 'Such as `#0a7d4f`. Pages darken or lighten it where text needs more contrast.'
        backgroundColor: { type: [string, 'null'] }
        font:
          type: [string, 'null']
          enum: [system, serif, geometric, mono, null]
          description: "A kind of font that the buyer's device has. Absent: `system`."
        corners:
          type: [string, 'null']
          enum: [round, soft, square, null]
          description: 'Of buttons, fields and cards. Absent: `round`.'
        listPriceLabel:
          type: [string, 'null']
          enum: [list-price, rrp, lowest-30-days, null]
          description: "What pages call an item's `listPrice`: list price, recommended retail price, or lowest price of the last 30 days. Absent: `list-price`."
        imprintUrl: { type: [string, 'null'], description: Pages begin with `https://`. }
        returnsUrl: { type: [string, 'null'] }
        privacyUrl: { type: [string, 'null'] }
        termsUrl:
          type: [string, 'null']
          description: The terms of sale. With them, the buttons that order say that it costs money, new orders store the terms, and their buyers can withdraw.
        termsVersion:
          type: [string, 'null']
          description: Your name for the present terms, such as `2026-11`. One line of at most 100 characters. Needs `termsUrl`.
        termsText:
          type: [string, 'null']
          maxLength: 50000
          description: Your terms and your instructions on withdrawal, as plain text. The mail that confirms an order has the text that applied when its buyer ordered. Needs `termsUrl`.
        replyTo:
          type: [string, 'null']
          maxLength: 254
          description: 'The mail address that gets the replies to your mails. Absent: replies go to the sender address of the platform.'
        countries:
          type: [array, 'null']
          maxItems: 252
          items: { type: string }
          description: Codes such as `DE`. The address form offers these countries first, and all others after them.
      additionalProperties: false
    OrderTerms:
      type: object
      required: [url]
      properties:
        url: { type: string }
        version: { type: string }
        textId:
          {
            type: string,
            description: "The SHA-256 of the shop's `termsText` in UTF-8, as hex. Absent if the shop had none.",
          }
      description: The shop's `termsUrl` and `termsVersion` when the order was made. They never change. Absent if the shop had none, or if a sales partner has sold the order.
    Shop:
      type: object
      required: [name]
      properties:
        name: { type: string }
        legalName: { type: string }
        address: { type: array, items: { type: string } }
        taxNumber: { type: string }
        logoUrl: { type: string }
        faviconUrl: { type: string }
        accentColor: { type: string }
        backgroundColor: { type: string }
        font: { type: string }
        corners: { type: string }
        listPriceLabel: { type: string }
        imprintUrl: { type: string }
        returnsUrl: { type: string }
        privacyUrl: { type: string }
        termsUrl: { type: string }
        termsVersion: { type: string }
        termsText: { type: string, description: 'Only from `getShop` and `saveShop`.' }
        replyTo: { type: string, description: 'Only from `getShop` and `saveShop`.' }
        countries: { type: array, items: { type: string } }
      description: How a merchant's shop appears on the pages of its sales. Fields that the merchant has not set are absent.

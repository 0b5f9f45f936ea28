openapi: 3.1.0
info: { title: Codes at the counter, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/codes/look-up:
    post:
      operationId: lookUpCode
      summary: See what a code is for, without redeeming it
      description: |-
        Changes nothing. The code is in the body, so that no log of a proxy has it. 404 if no buyer of the merchant has the code.
        409 if the records of its sale were deleted.
      x-roles: [merchant]
      x-rights: [hand-over]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/CodeLookUpRequest' } } }
      responses:
        '200':
          description: What the code is for.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodeLookUp' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  schemas:
    CodeLookUpRequest:
      type: object
      required: [code]
      additionalProperties: false
      properties:
        code: { type: string, minLength: 1, maxLength: 250, description: 'As for `redeemAtTill`.' }
        fuzzy:
          type: boolean
          description: >-
            True: if no buyer has exactly this code, also tries it in capital letters, in small letters, and with other dashes.
            404 unless exactly one code matches. Redeem the `code` of the response then.
    CodeLookUp:
      type: object
      required: [state, orderId, itemId, skuId, title]
      properties:
        state:
          { type: string, enum: [valid, redeemed, invalid], description: '`invalid`: refunded, replaced or withdrawn.' }
        code: { type: string, description: 'Only if `fuzzy` has found the code in another spelling: that spelling.' }
        withdrawn:
          type: boolean
          description: 'True: the code is unused, but the buyer has withdrawn from its purchase. Only `despiteWithdrawal` redeems it.'
        redeemedAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        orderId: { $ref: 'common.yaml#/components/schemas/Id' }
        itemId: { $ref: 'common.yaml#/components/schemas/Id' }
        skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
        title: { type: string }
    TillRedemptionRequest:
      type: object
      required: [codes]
      additionalProperties: false
      properties:
        codes: { $ref: 'staff-orders.yaml#/components/schemas/Codes' }
        reference:
          type: string
          minLength: 1
          maxLength: 200
          description: "The till's own number of this redemption, new for each scan. It tells a repeated request from a second use."
        despiteWithdrawal: { $ref: '#/components/schemas/DespiteWithdrawal' }
    DespiteWithdrawal:
      type: boolean
      description: >-
        True: also redeems a voucher from whose purchase the buyer has withdrawn. The withdrawal stays open. Without it, such a code gets
        409 with the `state` `WITHDRAWN`.

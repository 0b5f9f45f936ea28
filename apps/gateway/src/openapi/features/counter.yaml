openapi: 3.1.0
info: { title: Codes at the counter, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/codes/look-up:
    post:
      operationId: lookUpCode
      summary: Look up a code without redeeming it
      description: This is a POST to keep the code out of proxy logs. Returns 404 if the code wasn't issued to any of the merchant's buyers, and 409 if its sale was purged.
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
          description: If there is no exact match, also tries upper case, lower case and different dashes. Returns 404 unless exactly one code matches. To redeem it, use the `code` in the response.
    CodeLookUp:
      type: object
      required: [state, orderId, itemId, skuId, title]
      properties:
        state:
          {
            type: string,
            enum: [valid, redeemed, invalid],
            description: '`invalid`: refunded, replaced, withdrawn or on hold.',
          }
        code: { type: string, description: 'The correct spelling, if `fuzzy` found a different one.' }
        withdrawn:
          type: boolean
          description: True if the code is unused, but the buyer has withdrawn from its purchase. Only `despiteWithdrawal` or `despiteHold` redeems it.
        hold: { $ref: 'orders.yaml#/components/schemas/OrderHold' }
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
          description: The till's own ID for this redemption, unique per scan. It distinguishes a retry from a second use.
        despiteWithdrawal: { $ref: '#/components/schemas/DespiteWithdrawal' }
        despiteHold: { $ref: '#/components/schemas/DespiteHold' }
    DespiteHold:
      type: boolean
      description: Records what you have already handed over, although the order has a `hold` or its buyer has withdrawn. Without it, such an order gets 409.
    DespiteWithdrawal:
      type: boolean
      description: Redeems a voucher even if the buyer has withdrawn from its purchase. The withdrawal stays open. Without it, such a code gets 409 with the `state` `WITHDRAWN`.

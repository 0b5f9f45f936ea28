openapi: 3.1.0
info: { title: Buyers who withdraw from a purchase, version: 1.0.0 }
tags: [{ name: Buyer }]

paths:
  /v1/orders/{id}/buyer-withdrawals:
    post:
      operationId: declareBuyerWithdrawal
      summary: Withdraw from a purchase
      description: |-
        For a paid order with `terms`. The buyer gets a confirmation by mail, and the merchant the event `order.buyer-withdrew`. No
        money and no unit moves, and no deadline is checked: the merchant decides, and refunds.

        A request changes nothing if it repeats its key, or if it has no `items` and the buyer has withdrawn from everything. 409 if
        the order has no terms, is not paid or is refunded, or if fewer units are `withdrawable` (`itemId`, `remaining`).
      x-roles: [buyer]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/OrderId' }
        - { $ref: 'common.yaml#/components/parameters/IdempotencyKey' }
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/BuyerWithdrawalRequest' } } }
      responses:
        '200':
          description: All withdrawals from this order.
          content: { application/json: { schema: { $ref: '#/components/schemas/BuyerWithdrawals' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }
        '422': { $ref: 'problems.yaml#/components/responses/IdempotencyKeyReused' }

  /v1/admin/orders/{id}/buyer-withdrawals/answer:
    post:
      operationId: answerBuyerWithdrawal
      tags: [Admin]
      summary: Mark a buyer's withdrawal as answered
      description: |-
        Use it after you have settled the withdrawal without refunding its items, for example because it came too late. The buyer
        gets no mail, so send your answer yourself. Repeated, it changes nothing. 404 if the order has no withdrawal with this number.
      x-roles: [merchant, operator, support]
      parameters: [{ $ref: 'common.yaml#/components/parameters/OrderId' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/BuyerWithdrawalAnswer' } } }
      responses:
        '200':
          description: All withdrawals from this order.
          content: { application/json: { schema: { $ref: '#/components/schemas/BuyerWithdrawals' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    BuyerWithdrawalFilter:
      name: buyerWithdrawal
      in: query
      description: Only orders whose buyers have withdrawn, and wait for a refund or an answer. Finds the 10,000 that have waited longest.
      schema: { type: string, enum: [open] }

  schemas:
    BuyerWithdrawalRequest:
      type: object
      properties:
        items:
          type: array
          minItems: 1
          maxItems: 20
          items: { $ref: 'reservations.yaml#/components/schemas/ReservationItemInput' }
          description: 'Absent: all that is `withdrawable`.'
        reason: { type: string, minLength: 1, maxLength: 500, x-text: line, description: Buyers need not give one. }
      additionalProperties: false
    BuyerWithdrawalAnswer:
      type: object
      required: [number]
      properties:
        number: { type: integer, minimum: 1, maximum: 2000, description: The `number` of the withdrawal. }
      additionalProperties: false
    BuyerWithdrawal:
      type: object
      required: [number, state, items, reason, declaredAt, answeredAt]
      properties:
        number: { type: integer, description: Counts the withdrawals from one order. }
        state:
          type: string
          enum: [open, refunded, answered]
          description: '`refunded`: staff have refunded these items or the whole order. A refund of an amount leaves it `open`.'
        items: { type: array, items: { $ref: 'reservations.yaml#/components/schemas/ReservationItem' } }
        reason:
          { type: [string, 'null'], description: "Null if the buyer gave none, or if the buyer's data was erased." }
        declaredAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        answeredAt: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }] }
    BuyerWithdrawals:
      type: object
      properties:
        buyerWithdrawals: { type: array, items: { $ref: '#/components/schemas/BuyerWithdrawal' } }
        withdrawable: { type: array, items: { $ref: 'reservations.yaml#/components/schemas/ReservationItem' } }
      description: These fields of the order.

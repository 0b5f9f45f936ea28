openapi: 3.1.0
info: { title: Unpaid reservations, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/persons/{accountId}/unpaid-reservations/reset:
    post:
      operationId: resetUnpaidReservations
      x-forward: { to: order }
      summary: Let an account reserve again that has abandoned too many reservations
      description: |-
        The reservations that the person has abandoned in this sale count no longer. Open ones count until they are paid, and later
        ones count as before. The account can reserve again a moment after the answer. The audit log gets an entry
        `forgive-unpaid` for each order. 404 if the sale has no `limits.unpaidReservations`, 409 `INVALID_TRANSITION` if it is over.
      x-roles: [operator, support]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AccountId' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/UnpaidReservationsReset' } } }
      responses:
        '200':
          description: What still counts.
          content: { application/json: { schema: { $ref: '#/components/schemas/UnpaidReservations' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  schemas:
    UnpaidReservations:
      type: object
      required: [saleId, title, limit, open, abandoned, left]
      description: The reservations of one person that count for `limits.unpaidReservations` of a sale.
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string, description: The title of the sale when it was armed. }
        limit: { type: integer, minimum: 1 }
        open:
          type: integer
          minimum: 0
          description: Orders that wait for payment, and free pickups that wait to be collected.
        abandoned:
          type: integer
          minimum: 0
          description: Orders that expired, were not collected, were cancelled by the buyer, or ended with a declined payment.
        left:
          { type: integer, minimum: 0, description: How many more reservations the person can make without paying one. }
    UnpaidReservationsReset:
      type: object
      required: [saleId, reason]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        reason: { type: string, minLength: 1, maxLength: 500, description: For the audit log. }
      additionalProperties: false

openapi: 3.1.0
info: { title: The money of an order, version: see package.json }
tags: [{ name: Buyer }]

paths: {}

components:
  schemas:
    OrderMoney:
      type: object
      description: |-
        An order's financial breakdown. Only the payment that paid for the order counts, and any others are refunded in
        full.

        - `price` = `items` + `charges`
        - `taken` = `price` − `discount` + `surplus`, once the order is paid
        - `kept` = `taken` − `returned` − `waiting`

        If your own checkout took another currency, the staff's view of the order and its receipt have `taken`, `returned`,
        `waiting` and `kept` in that currency. All other figures, and a sale's totals, value the payment at the order's price.
      required: [items, charges, price, discount, surplus, taken, returned, waiting, refunded, kept, left]
      properties:
        items: { $ref: 'common.yaml#/components/schemas/Money', description: What the items cost. }
        charges: { $ref: '#/components/schemas/Charges' }
        price: { $ref: 'common.yaml#/components/schemas/Money', description: The order's `amount`. }
        discount:
          $ref: 'common.yaml#/components/schemas/Money'
          description: How much less than the price the shop's own checkout charged.
        surplus:
          $ref: 'common.yaml#/components/schemas/Money'
          description: Any overpayment at a till or from a late payment. It is untaxed, and remains listed after it is refunded.
        taken: { $ref: 'common.yaml#/components/schemas/Money', description: What the buyer actually paid. }
        returned: { $ref: 'common.yaml#/components/schemas/Money', description: Completed refunds. }
        waiting: { $ref: 'common.yaml#/components/schemas/Money', description: Pending refunds. }
        refunded:
          $ref: 'common.yaml#/components/schemas/Money'
          description: '`returned` and `waiting`, without the surplus. A refund that names no item and no charge returns the surplus first.'
        kept:
          $ref: 'common.yaml#/components/schemas/Money'
          description: What the shop keeps after all refunds, which is also the amount still refundable.
        left: { $ref: 'common.yaml#/components/schemas/Money', description: "`kept`, always in the order's currency." }
        tax: { $ref: 'tax.yaml#/components/schemas/Tax' }
    Charges:
      type: array
      description: What an order costs besides its items. Show all of them, because later versions can add kinds.
      items:
        type: object
        required: [kind, amount]
        properties:
          kind: { type: string, description: "The name of the sale's term that sets it, such as `shipping`." }
          amount: { $ref: 'common.yaml#/components/schemas/Money', description: '0 if the charge applies but is free.' }

openapi: 3.1.0
info: { title: The money of an order, version: see package.json }
tags: [{ name: Buyer }]

paths: {}

components:
  schemas:
    OrderMoney:
      type: object
      description: |-
        The money of an order. Only the payment that pays the order counts; its other payments go back whole.

        - `price` = `items` + `charges`
        - `taken` = `price` − `discount` + `surplus`, once the order is paid
        - `kept` = `taken` − `returned` − `waiting`
      required: [items, charges, price, discount, surplus, taken, returned, waiting, refunded, kept, left]
      properties:
        items: { $ref: 'common.yaml#/components/schemas/Money', description: What the items cost. }
        charges: { $ref: '#/components/schemas/Charges' }
        price: { $ref: 'common.yaml#/components/schemas/Money', description: The order's `amount`. }
        discount:
          $ref: 'common.yaml#/components/schemas/Money'
          description: What the shop's own checkout took less than the price.
        surplus:
          $ref: 'common.yaml#/components/schemas/Money'
          description: What the buyer paid beyond the price, at a till or with a late payment. It has no tax, and stays here after it was returned.
        taken: { $ref: 'common.yaml#/components/schemas/Money', description: What the buyer really paid. }
        returned: { $ref: 'common.yaml#/components/schemas/Money', description: Refunds that are made. }
        waiting: { $ref: 'common.yaml#/components/schemas/Money', description: Refunds that are not made yet. }
        refunded:
          $ref: 'common.yaml#/components/schemas/Money'
          description: '`returned` and `waiting`, without the surplus. A refund that names no item and no charge returns the surplus first.'
        kept:
          $ref: 'common.yaml#/components/schemas/Money'
          description: What the shop has after all refunds. This much can still be refunded.
        left: { $ref: 'common.yaml#/components/schemas/Money', description: Equals `kept`. }
        tax: { $ref: 'tax.yaml#/components/schemas/Tax' }
    Charges:
      type: array
      description: What an order costs besides its items. Show all of them, because later versions can add kinds.
      items:
        type: object
        required: [kind, amount]
        properties:
          kind: { type: string, description: "The name of the sale's term that sets it, such as `shipping`." }
          amount: { $ref: 'common.yaml#/components/schemas/Money', description: '0: it applies, and is free.' }

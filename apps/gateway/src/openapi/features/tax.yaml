openapi: 3.1.0
info: { title: Tax and receipts, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/orders/{id}/receipt:
    get:
      operationId: getReceipt
      x-forward: { to: order }
      summary: Get a paid order's receipt
      description: |-
        The receipt has no sequential number, and changes with each refund and with the delivery country. The seller's
        data is in the sale's `shop`. Returns 409 with the `state` if the order was never paid.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/OrderId' }]
      responses:
        '200':
          description: The receipt.
          content: { application/json: { schema: { $ref: '#/components/schemas/Receipt' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  schemas:
    Receipt:
      type: object
      required: [orderId, reference, saleId, saleTitle, paidAt, items, amount, paid, refunds, kept]
      properties:
        orderId: { $ref: 'common.yaml#/components/schemas/Id' }
        reference: { type: [string, 'null'], description: The shop's own reference. }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        saleTitle: { type: string }
        seller: { $ref: '#/components/schemas/Seller' }
        paidAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        items: { type: array, items: { $ref: 'orders.yaml#/components/schemas/OrderItem' } }
        shipping: { $ref: 'common.yaml#/components/schemas/Money', description: The shipping fee included in `amount`. }
        amount: { $ref: 'common.yaml#/components/schemas/Money', description: The price of the order. }
        paid:
          $ref: 'common.yaml#/components/schemas/Money'
          description: What the buyer paid. It can differ from `amount` in a shop's own checkout, and for a late payment.
        refunds: { type: array, items: { $ref: '#/components/schemas/ReceiptRefund' }, description: Oldest first. }
        chargebacks:
          type: array
          description: What the buyer's bank took back, oldest first. Absent if there is none. In `tax`, chargebacks count as `refunded`.
          items:
            type: object
            required: [amount, madeAt]
            properties:
              amount: { $ref: 'common.yaml#/components/schemas/Money' }
              madeAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        kept: { $ref: 'common.yaml#/components/schemas/Money', description: '`paid` minus refunds and chargebacks.' }
        tax: { $ref: '#/components/schemas/Tax' }
        chargeTaxRates:
          type: array
          description: The rates of the charges in `money`. A fee that is taxed like the goods can have several. Absent without `tax`.
          items:
            type: object
            required: [kind, rate]
            properties:
              kind: { type: string, examples: [shipping] }
              rate: { type: number }
        money: { $ref: 'money.yaml#/components/schemas/OrderMoney' }
    Seller:
      type: object
      description: From the shop's profile, as it was when the buyer ordered. Absent if the merchant has no profile.
      required: [name]
      properties:
        name: { type: string }
        legalName: { type: string }
        address: { type: array, items: { type: string }, description: The lines of the postal address. }
        taxNumber: { type: string }
    ReceiptRefund:
      type: object
      required: [amount, items, madeAt]
      properties:
        amount: { $ref: 'common.yaml#/components/schemas/Money' }
        items:
          type: array
          description: The refunded units. Empty if the refund wasn't for specific items.
          items:
            type: object
            required: [itemId, quantity]
            properties:
              itemId: { $ref: 'common.yaml#/components/schemas/Id' }
              quantity: { type: integer }
        shipping:
          {
            $ref: 'common.yaml#/components/schemas/Money',
            description: The part of `amount` that refunds the shipping fee.,
          }
        madeAt:
          description: When the money was sent. Null until then.
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
    Tax:
      type: array
      items: { $ref: '#/components/schemas/TaxRow' }
      description: |-
        Net, tax and gross by rate: the sale's own rates, then those of each country, the highest first. Absent if
        nothing was paid yet, or if no line has a rate.

        1. What the buyer paid, at most the price, is divided among the rates in proportion to their prices. A fee
           without a rate of its own is first split among the rates of the goods, in proportion to their prices, or to
           their units if all are free.
        2. A refund lowers the rates of the items and the fee that it names. A plain amount first returns what was paid
           beyond the price, which has no tax. The rest of it, and what the named rates no longer have, lowers all rates
           in proportion to what is left of them. Leftover cents are allocated by largest remainder.
        3. The tax in `charged` and in `kept` is gross × rate ÷ (100 + rate), rounded half up once per order and rate.
           `refunded` is their difference. A sale's report adds up its orders, and does not round again.
    TaxRow:
      type: object
      required: [rate, charged, refunded, kept]
      properties:
        rate: { type: [number, 'null'], description: 'A percentage. Null for lines without a rate, whose `tax` is 0.' }
        country: { type: string, description: "The country, if the rate is one of the sale's `countryTaxRates`." }
        charged: { $ref: '#/components/schemas/TaxFigures' }
        refunded: { $ref: '#/components/schemas/TaxFigures', description: Includes pending refunds. }
        kept: { $ref: '#/components/schemas/TaxFigures' }
    TaxFigures:
      type: object
      required: [net, tax, gross]
      description: In minor units of the order's currency. `net + tax = gross`.
      properties:
        net: { type: integer, minimum: 0 }
        tax: { type: integer, minimum: 0 }
        gross: { type: integer, minimum: 0 }

openapi: 3.1.0
info: { title: Shipping fees and countries, version: 1.0.0 }

components:
  schemas:
    TaxRate:
      type: number
      minimum: 0
      maximum: 100
      description: The percentage of tax that the price includes, with at most three decimals.
      examples: [19, 7.7]
    ShippingInput:
      type: object
      description: >-
        The fee and the countries of delivery. Not with `payment: at-pickup`. After the approval a change needs consent, and it is refused once the sale is being armed.
      required: [fee]
      properties:
        fee:
          $ref: 'common.yaml#/components/schemas/MoneyInput'
          description: Charged once for each order with goods, also if the goods cost nothing. It can be 0.
        freeFrom:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/MoneyInput' }, { type: 'null' }]
          description: Orders whose items cost at least this much ship for free. Vouchers count, too.
        countries:
          type: [array, 'null']
          minItems: 1
          maxItems: 300
          items: { type: string, examples: [DE] }
          description: 'Codes of ISO 3166-1. Addresses in other countries are refused. Null or absent: all countries.'
        taxRate: { $ref: '#/components/schemas/TaxRate' }
      additionalProperties: false
    Shipping:
      type: object
      description: What a sale charges for the delivery of an order, and where it delivers.
      required: [fee, freeFrom, countries]
      properties:
        fee: { $ref: 'common.yaml#/components/schemas/Money', description: Charged once for each order with goods. }
        freeFrom:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }]
          description: Orders whose items cost at least this much ship for free.
        countries:
          type: [array, 'null']
          items: { type: string }
          description: 'Codes of ISO 3166-1. Null: all countries.'
        taxRate: { $ref: '#/components/schemas/TaxRate' }

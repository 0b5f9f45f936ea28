openapi: 3.1.0
info: { title: Sales as code, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/sales/apply:
    post:
      operationId: applySales
      summary: Create or update sales by your own references, and publish them
      description: |-
        Publishes each sale whose `reference` is new, and updates the others like `updateSale`: terms that you leave out keep their
        values, and items that you leave out are dropped. Sales that aren't in the request stay as they are, as do those that have
        ended or were cancelled, and the quotas of a sale that is being armed or has been.

        If one sale is refused, nothing changes. Repeating the request changes nothing either, so it is safe to retry, and to run
        twice at the same time. The merchant must be able to self-publish (`allowSelfPublishing`). A request can have 100 sales with
        20,000 items in total. See `docs/build/daily-channel.md`.
      x-roles: [merchant]
      x-rights: [publish-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/DryRun' }
        - { $ref: 'sales.yaml#/components/parameters/PriceRise' }
        - { $ref: '#/components/parameters/ForceDrop' }
      requestBody:
        required: true
        x-max-bytes: 4194304
        content: { application/json: { schema: { $ref: '#/components/schemas/SalesFile' } } }
      responses:
        '200':
          description: What happened to each sale, or in a dry run what would happen.
          content: { application/json: { schema: { $ref: '#/components/schemas/AppliedSales' } } }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  parameters:
    ForceDrop:
      name: forceDrop
      in: query
      description: Allows dropping products that have voucher codes, or that buyers in the queue are waiting for. Without it, such a request returns 409.
      schema: { type: boolean }

  schemas:
    OwnReference:
      type: string
      minLength: 1
      maxLength: 200
      x-text: line
      description: Your own name, such as `daily-2027-03-28-10`. It is case-sensitive, and never shown to buyers.
    SalesFile:
      type: object
      required: [sales]
      properties:
        sales: { type: array, minItems: 1, maxItems: 100, items: { $ref: '#/components/schemas/DeclaredSale' } }
        stock: { $ref: '#/components/schemas/CountedStock' }
      additionalProperties: false
    DeclaredSale:
      type: object
      required: [reference, terms]
      properties:
        reference: { $ref: '#/components/schemas/OwnReference' }
        activity:
          type: object
          required: [reference, title]
          properties:
            reference: { $ref: '#/components/schemas/OwnReference' }
            title: { type: string, minLength: 1, maxLength: 500 }
          additionalProperties: false
          description: The activity that the sale is a session of. It is created on first use, and a different title is refused after that. A sale can't join or change its activity later.
        leftoversFrom:
          $ref: '#/components/schemas/OwnReference'
          description: The reference of an earlier session of the activity, whose unsold units this one takes.
        terms: { $ref: 'sales.yaml#/components/schemas/SaleInput' }
      additionalProperties: false
    CountedStock:
      type: object
      required: [countedAt, items]
      description: >-
        Lowers the quotas in this request to what is left of your stock, serving earlier sales first. Each of your sales that could
        sell at `countedAt` or later is deducted, up to 500 of them: in full while it can still sell, and after that without its unsold
        units. So are leftovers that a later session will take. SKUs that you don't list aren't limited, and an item with `waves` is refused instead of lowered.
      properties:
        countedAt: { $ref: 'common.yaml#/components/schemas/TimestampInput' }
        items:
          type: array
          maxItems: 20000
          items:
            type: object
            required: [skuId, units]
            properties:
              skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
              units:
                type: integer
                minimum: 0
                maximum: 2147483647
                description: The units that were on hand at `countedAt`, and not part of an order.
            additionalProperties: false
      additionalProperties: false
    AppliedSales:
      type: object
      required: [sales]
      properties:
        sales:
          type: array
          items: { $ref: '#/components/schemas/AppliedSale' }
          description: In the order of the request.
    AppliedSale:
      type: object
      required: [reference, outcome, saleId, activityId, opensAt, itemCount, units, changes, more, quotas, warnings]
      properties:
        reference: { type: string }
        outcome:
          type: string
          enum: [created, updated, unchanged, over]
          description: A sale is `over` once it has closed or was cancelled, and is then left as it is.
        saleId: { type: [string, 'null'], description: Null if a dry run would create the sale. }
        activityId:
          {
            type: [string, 'null'],
            description: 'Null if the sale has no activity, or a dry run would create the sale.',
          }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        itemCount: { type: integer }
        units: { type: integer }
        changes:
          type: array
          items: { $ref: 'sales.yaml#/components/schemas/FieldChange' }
          description: Up to 1,000 changes of an updated sale, large ones first. An added or dropped item is a change of `skuId`.
        more: { type: integer, description: The number of changes not listed. }
        quotas:
          type: array
          description: The items whose quota isn't the one that you asked for.
          items:
            type: object
            required: [skuId, requested, quota, limitedBy]
            properties:
              skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
              requested: { type: integer }
              quota: { type: integer }
              limitedBy: { type: string, enum: [stock, arming] }
        warnings:
          type: array
          items: { $ref: 'sales.yaml#/components/schemas/SaleWarning' }
          description: A dry run doesn't run the preflight checks of new sales, so it can miss some.

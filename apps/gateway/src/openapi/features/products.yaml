openapi: 3.1.0
info: { title: Products of earlier sales, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/products:
    get:
      operationId: listEarlierProducts
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: Find products of the caller's earlier sales, to use them again
      description: |-
        Returns up to 10 products, each as its newest sale has it. Drafts count too. The search reads the merchant's newest 500 sales,
        and stops after 25,000 items.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: '#/components/parameters/ProductSearch' }
        - { $ref: '#/components/parameters/ItemKindFilter' }
      responses:
        '200':
          description: The products, those of the newest sale first.
          content: { application/json: { schema: { $ref: '#/components/schemas/EarlierProductList' } } }

components:
  parameters:
    ProductSearch:
      name: search
      in: query
      description: Each word must be a part of a title or a SKU of the product. Letter case does not matter.
      schema: { type: string, maxLength: 200 }
    ItemKindFilter:
      name: kind
      in: query
      description: Only products of this kind.
      schema: { $ref: 'sales.yaml#/components/schemas/ItemKind' }
  schemas:
    EarlierProductList:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/EarlierProduct' } }
    EarlierProduct:
      type: object
      required: [name, saleId, saleTitle, variants]
      properties:
        name: { type: string }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        saleTitle: { type: string }
        variants:
          type: array
          description: Its items in that sale. A product without options has one.
          items: { $ref: 'sales.yaml#/components/schemas/SaleItem' }
        left:
          type: array
          description: For each of the `variants`, its `left` of `getSaleUnits`. Absent if the sale is purged, or the units cannot be counted now.
          items: { type: integer }

openapi: 3.1.0
info: { title: Products of earlier sales, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/products:
    get:
      operationId: listEarlierProducts
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: Search your earlier sales for products to reuse
      description: Returns up to 10 products, each as it appears in its latest sale. Drafts count too.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: '#/components/parameters/ProductSearch' }
        - { $ref: '#/components/parameters/ItemKindFilter' }
      responses:
        '200':
          description: The products, from the newest sale first.
          content: { application/json: { schema: { $ref: '#/components/schemas/EarlierProductList' } } }

components:
  parameters:
    ProductSearch:
      name: search
      in: query
      description: Every word must appear in one of the product's titles or SKUs. Case-insensitive.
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

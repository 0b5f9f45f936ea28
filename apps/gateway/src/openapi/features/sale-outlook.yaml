openapi: 3.1.0
info: { title: 'What a sale lacks, what can still change, and what an act would do', version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/code-shortages:
    get:
      operationId: listCodeShortages
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: The vouchers that have more units than codes
      description: |-
        A buyer who pays for a unit without a code is refunded. Without `saleId`, looks at the approved sales with vouchers that are
        not over: at most the 100 that open first, and 10,000 vouchers. Merchants get their own sales, other roles all.
      x-roles: [merchant, approver, operator, auditor, support]
      x-rights: [manage-sales]
      parameters: [{ $ref: '#/components/parameters/ShortSale' }]
      responses:
        '200':
          description: The sales that lack codes, by their opening.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodeShortageList' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/change-rules:
    get:
      operationId: getChangeRules
      x-forward: { to: promotion }
      summary: The fields of a sale that cannot be changed now
      description: For forms. `updateSale` can also refuse other fields for their values, such as a time that is too near.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The fields, by what a change of them does.
          content: { application/json: { schema: { $ref: '#/components/schemas/ChangeRules' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/units:
    get:
      operationId: getSaleUnits
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: The units that a sale has left
      description: What remains if the sale ends now, and what `copySale` starts from. 404 also for a purged sale.
      x-roles: [merchant, operator]
      x-rights: [manage-sales]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The units of each item, in the sale's sequence.
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleUnits' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/withdrawal-preview:
    get:
      operationId: previewWithdrawal
      x-forward: { to: order, timeoutSeconds: 60 }
      summary: What withdrawing a sale would do to its orders now
      description: |-
        Changes nothing. An order that is paid or shipped before `withdrawSale` reaches it is treated by its new state. Orders that are
        closed, or are being refunded as a whole, are left out. 404 also for a sale that has no orders because it is not armed yet, or is purged.
      x-roles: [merchant, operator]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The orders, by what would happen to them.
          content: { application/json: { schema: { $ref: '#/components/schemas/WithdrawalPreview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    ShortSale:
      name: saleId
      in: query
      description: Only this sale, also before its approval.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  schemas:
    CodeShortageList:
      type: object
      required: [items]
      properties: { items: { type: array, items: { $ref: '#/components/schemas/CodeShortage' } } }
    CodeShortage:
      type: object
      required: [saleId, title, merchantId, missing, items]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        merchantId: { $ref: 'common.yaml#/components/schemas/Account' }
        missing: { type: integer, minimum: 1, description: The codes that all its vouchers lack. }
        items:
          type: array
          items:
            type: object
            required: [itemId, units, codes]
            properties:
              itemId: { $ref: 'common.yaml#/components/schemas/Id' }
              units:
                { type: integer, description: 'The units that still need a code: unsold, reserved, or paid just now.' }
              codes: { type: integer, description: The codes that no buyer has. Fewer than `units`. }
    ChangeRules:
      type: object
      required: [refused, consent]
      properties:
        refused:
          type: array
          items: { type: string }
          description: Such as `limits` or `items.quota`. With `items.skuId`, no item can be added or removed.
        consent:
          type: array
          items: { type: string }
          description: A change of these waits for a second person.
    SaleUnits:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            required: [itemId, planned, sold, held, left]
            properties:
              itemId: { $ref: 'common.yaml#/components/schemas/Id' }
              planned:
                {
                  type: integer,
                  description: 'The sum of its waves, or its quota before units passed between sessions.',
                }
              sold: { type: integer }
              held: { type: integer, description: Units of unpaid orders. }
              left: { type: integer, description: 'Free units, and those of waves that have not come.' }
    WithdrawalPreview:
      type: object
      required: [cancelled, refunded, partlyRefunded, kept, refundByShop]
      properties:
        cancelled: { $ref: '#/components/schemas/AffectedOrders', description: Unpaid orders. }
        refunded:
          {
            $ref: '#/components/schemas/AffectedOrders',
            description: Paid orders that end. Their buyers have received nothing.,
          }
        partlyRefunded:
          $ref: '#/components/schemas/AffectedOrders'
          description: Their buyers keep the goods and codes that they have. The other goods and an unused shipping fee are refunded.
        kept:
          {
            $ref: '#/components/schemas/AffectedOrders',
            description: 'Their goods have left or their codes are issued, so they stay as they are.',
          }
        refundByShop:
          $ref: 'common.yaml#/components/schemas/Money'
          description: The part of all refunds that the shop or a sales partner has taken, and must return itself.
    AffectedOrders:
      type: object
      required: [count, orderIds, refund]
      properties:
        count: { type: integer }
        orderIds: { type: array, items: { type: string }, description: At most 20 of them. }
        refund:
          { $ref: 'common.yaml#/components/schemas/Money', description: 'What goes back, without earlier refunds.' }

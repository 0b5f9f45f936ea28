openapi: 3.1.0
info: { title: 'What a sale lacks, what can still change, and what an act would do', version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/code-shortages:
    get:
      operationId: listCodeShortages
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: List vouchers that have more units than codes
      description: |-
        A sale isn't armed until each of its vouchers has a code. Without `saleId`, this checks the first 100 approved
        voucher sales that haven't ended, up to 10,000 vouchers. Merchants see only their own sales.
      x-roles: [merchant, approver, operator, auditor, support]
      x-rights: [manage-sales]
      parameters: [{ $ref: '#/components/parameters/ShortSale' }]
      responses:
        '200':
          description: The sales that are short of codes, ordered by opening time.
          content: { application/json: { schema: { $ref: '#/components/schemas/CodeShortageList' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/change-rules:
    get:
      operationId: getChangeRules
      x-forward: { to: promotion }
      summary: List a sale's fields that are locked or need approval
      description: Use this to build an edit form. `updateSale` can still reject other fields because of their values, such as a time that is too soon.
      x-roles: [merchant]
      x-rights: [manage-sales, publish-sales]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The restricted fields.
          content: { application/json: { schema: { $ref: '#/components/schemas/ChangeRules' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/units:
    get:
      operationId: getSaleUnits
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: Get a sale's remaining units
      description: Shows what would remain if the sale ended now, which `copySale` can use as quotas. Returns 404 for a purged sale.
      x-roles: [merchant, operator]
      x-rights: [manage-sales, publish-sales, read-figures]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The units per item, in the same order as the sale's items.
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleUnits' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/withdrawal-preview:
    get:
      operationId: previewWithdrawal
      x-forward: { to: order, timeoutSeconds: 60 }
      summary: Preview how cancelling a sale would affect its orders
      description: |-
        Changes nothing. The result can differ if an order is paid or shipped before `withdrawSale` reaches it. Orders
        that are closed or being fully refunded are left out. Returns 404 if the sale isn't armed yet or was purged.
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
      description: Only this sale, even if it isn't approved yet.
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
        missing: { type: integer, minimum: 1, description: The total number of missing codes. }
        items:
          type: array
          items:
            type: object
            required: [itemId, units, codes]
            properties:
              itemId: { $ref: 'common.yaml#/components/schemas/Id' }
              units:
                { type: integer, description: 'The units that still need a code: unsold, reserved, or paid just now.' }
              codes: { type: integer, description: Unissued codes. Always fewer than `units`. }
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
          description: Fields whose changes require approval.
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
              held: { type: integer, description: Units held by unpaid orders. }
              left:
                {
                  type: integer,
                  description: 'Available units, plus those in unreleased waves, but no more than its copies have left of the stock.',
                }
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
            description: 'Orders that stay unchanged, because their goods or codes have already been sent.',
          }
        refundByShop:
          $ref: 'common.yaml#/components/schemas/Money'
          description: The share of refunds that the shop or a partner collected, and so must refund itself.
    AffectedOrders:
      type: object
      required: [count, orderIds, refund]
      properties:
        count: { type: integer }
        orderIds: { type: array, items: { type: string }, description: At most 20 of them. }
        refund:
          {
            $ref: 'common.yaml#/components/schemas/Money',
            description: 'The amount to refund, excluding earlier refunds.',
          }

openapi: 3.1.0
info: { title: Pulling products, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/sales/{id}/pull:
    post:
      operationId: pullProducts
      x-forward: { to: order, timeoutSeconds: 20 }
      summary: Take products off sale, as in a recall
      description: |-
        The items get no new order by any route, and give no units to a later session or a copy, until they are restored. The rest of
        the sale goes on. It works from the arming on, also after the close, and is safe to repeat.

        Unpaid orders that contain one of the items are cancelled as a whole, with the cause `product-pulled`. A payment that is already
        under way is refunded if it completes. Paid orders are not changed. Waiting entries keep their rank, and those in a queue are emailed.
      x-roles: [merchant, operator]
      x-rights: [publish-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/DryRun' }
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/PullRequest' } } }
      responses:
        '200':
          description: Whom the pull affects, or would affect in a dry run.
          content: { application/json: { schema: { $ref: '#/components/schemas/PullImpact' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/restore:
    post:
      operationId: restoreProducts
      x-forward: { to: order, timeoutSeconds: 20 }
      summary: Put pulled products back on sale
      description: |-
        Their unsold units go to waiting entries first. Cancelled orders stay cancelled. A merchant gets 403 for an item that an operator
        has pulled. It is safe to repeat.
      x-roles: [merchant, operator]
      x-rights: [publish-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/PullRequest' } } }
      responses:
        '200':
          description: The items are on sale again.
          content: { application/json: { schema: { $ref: '#/components/schemas/RestoredProducts' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  schemas:
    Pulled:
      type: boolean
      description: Present while the item is off sale. Show it as unavailable, and offer no waitlist for it.
    PullRequest:
      type: object
      required: [itemIds, reason]
      properties:
        itemIds:
          type: array
          minItems: 1
          maxItems: 500
          description: Each variant of a product is an item of its own.
          items: { $ref: 'common.yaml#/components/schemas/Id' }
        reason:
          { type: string, minLength: 1, maxLength: 500, description: Saved in the audit log. Buyers do not see it. }
      additionalProperties: false
    PullImpact:
      type: object
      required: [unpaidOrders, soldUnits, waitingEntries]
      properties:
        unpaidOrders: { type: integer, description: The orders that are cancelled. }
        soldUnits: { type: integer, description: Units in paid orders. Refund those that must not be delivered. }
        waitingEntries:
          { type: integer, description: Queue and raffle entries that wait. A cart counts once for each of the items. }
        otherSales:
          type: array
          maxItems: 100
          description: |-
            The merchant's other scheduled or running sales that still offer one of these SKUs, earliest first. The pull does not affect
            them. Absent if they could not be checked.
          items: { $ref: '#/components/schemas/OtherSale' }
    OtherSale:
      type: object
      required: [id, title, opensAt, isArmed, itemIds]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        opensAt: { type: string, format: date-time }
        isArmed: { type: boolean, description: 'If so, pull the items there too. Otherwise drop them from the sale.' }
        itemIds: { type: array, items: { $ref: 'common.yaml#/components/schemas/Id' } }
    RestoredProducts:
      type: object
      required: [restoredItemIds]
      properties:
        restoredItemIds:
          type: array
          description: Those of the items that were pulled.
          items: { $ref: 'common.yaml#/components/schemas/Id' }

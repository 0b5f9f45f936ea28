openapi: 3.1.0
info: { title: Household reviews, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/household-reviews:
    get:
      operationId: listHouseholdReviews
      x-forward: { to: fulfilment }
      summary: List pending household reviews
      description: |-
        In a sale with `onePerHousehold`, paid orders that share a home or a phone number form a group. Its review is
        pending while any of them is on hold, and changing an address doesn't end it. Merchants see only their own sales.
      x-roles: [merchant, operator, support]
      x-rights: [read-orders, ship]
      parameters:
        - { $ref: 'order-search.yaml#/components/parameters/SaleFilter' }
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: A page of reviews.
          content: { application/json: { schema: { $ref: '#/components/schemas/HouseholdReviewPage' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/household-reviews/{id}:
    get:
      operationId: getHouseholdReview
      x-forward: { to: fulfilment }
      summary: Get a household review
      description: For the buyers and their addresses, call `listSoldOrders` with `review`.
      x-roles: [merchant, operator, support]
      x-rights: [read-orders, ship]
      parameters: [{ $ref: '#/components/parameters/ReviewId' }]
      responses:
        '200':
          description: The review, even if it is no longer pending.
          content: { application/json: { schema: { $ref: '#/components/schemas/HouseholdReview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/household-reviews/{id}/release:
    post:
      operationId: releaseHouseholdReview
      x-forward: { to: fulfilment, timeoutSeconds: 10 }
      summary: Release a group's orders for shipping
      description: >-
        Confirms that the buyers are different people. An order that joins the group later needs a new review. Safe to retry. Returns
        409 if the group has changed since you read it.
      x-roles: [merchant, operator]
      x-rights: [ship]
      parameters: [{ $ref: '#/components/parameters/ReviewId' }]
      requestBody:
        required: true
        x-max-bytes: 131072
        content: { application/json: { schema: { $ref: '#/components/schemas/HouseholdRelease' } } }
      responses:
        '200':
          description: The review after the release.
          content: { application/json: { schema: { $ref: '#/components/schemas/HouseholdReview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  parameters:
    ReviewId: { name: id, in: path, required: true, schema: { $ref: 'common.yaml#/components/schemas/Id' } }
    ReviewFilter:
      name: review
      in: query
      description: Only the orders in this household review.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  schemas:
    HouseholdReview:
      type: object
      required: [id, saleId, version, orders]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id', description: The ID of the group's first paid order. }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        version: { type: string, description: 'Changes when an order joins, leaves or moves to another home.' }
        orders:
          type: array
          description: In order of payment. Orders that were refunded before shipping leave the group.
          items:
            type: object
            required: [id, status]
            properties:
              id: { $ref: 'common.yaml#/components/schemas/Id' }
              status: { type: string, enum: [held, released, shipped] }
              editedOnHold:
                type: boolean
                description: Its address was edited while it was on hold, so it may no longer resemble the others.
    HouseholdReviewPage:
      type: object
      required: [items, nextCursor, total]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/HouseholdReview' } }
        nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }
        total: { type: integer, description: The number of pending reviews on all pages. }
    HouseholdRelease:
      type: object
      required: [version]
      properties:
        version: { $ref: 'common.yaml#/components/schemas/Id', description: The version that you reviewed. }
        orderIds:
          type: array
          minItems: 1
          maxItems: 1000
          items: { $ref: 'common.yaml#/components/schemas/Id' }
          description: Releases only these orders. Defaults to the whole group.
      additionalProperties: false

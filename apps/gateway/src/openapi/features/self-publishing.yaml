openapi: 3.1.0
info: { title: Publishing without a second person, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/self-publishers:
    get:
      operationId: listSelfPublishers
      x-forward: { to: promotion }
      summary: List merchants who can self-publish
      description: Sorted by ID.
      x-roles: [operator, auditor]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: A page of the list.
          content: { application/json: { schema: { $ref: '#/components/schemas/SelfPublisherPage' } } }

  /v1/admin/self-publishers/{merchantId}:
    put:
      operationId: allowSelfPublishing
      x-forward: { to: promotion }
      summary: Allow a merchant to publish without approval
      description: |-
        Every person who works for this merchant can then publish, change, end and cancel its sales, and draw a raffle
        without its beacon. Its API keys with `publish-sales` can publish and change sales, but not end or cancel them.
        It is safe to retry. See `docs/operate/staff.md#self-publishing`.
      x-roles: [operator]
      parameters: [{ $ref: '#/components/parameters/SelfPublisherId' }]
      responses:
        '200':
          description: The permission.
          content: { application/json: { schema: { $ref: '#/components/schemas/SelfPublisher' } } }
    delete:
      operationId: forbidSelfPublishing
      x-forward: { to: promotion }
      summary: Require approval for a merchant's sales again
      description: Applies from the merchant's next request. Published sales continue.
      x-roles: [operator]
      parameters: [{ $ref: '#/components/parameters/SelfPublisherId' }]
      responses:
        '204': { description: The merchant's sales now require approval. }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/approvers:
    get:
      operationId: getApprovers
      summary: List who can approve your sales
      x-roles: [merchant]
      responses:
        '200':
          description: The approvers, without the caller.
          content: { application/json: { schema: { $ref: '#/components/schemas/Approvers' } } }

  /v1/admin/sales/{id}/publish:
    post:
      operationId: publishSale
      summary: Publish a sale without approval
      description: |-
        Combines `submitSale` and `approveSale` for a draft or submitted sale, and returns the same `warnings`. Returns
        403 unless an operator has called `allowSelfPublishing` for the merchant.
      x-roles: [merchant]
      x-rights: [publish-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/SeenVersion' }
      responses:
        '200':
          description: The full sale.
          content: { application/json: { schema: { $ref: 'sales.yaml#/components/schemas/Sale' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  parameters:
    SelfPublisherId:
      name: merchantId
      in: path
      required: true
      description: The merchant ID as it appears in their sales. Case-sensitive.
      schema: { $ref: 'common.yaml#/components/schemas/Account' }

  schemas:
    SelfPublisher:
      type: object
      required: [merchantId, actor, allowedAt]
      properties:
        merchantId: { $ref: 'common.yaml#/components/schemas/Account' }
        actor: { type: string, description: The operator who gave the permission. }
        allowedAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    SelfPublisherPage:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/SelfPublisher' } }
        nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }
    Approvers:
      type: object
      required: [listed, earlier]
      properties:
        listed:
          type: array
          items: { type: string }
          description: Up to 20 addresses with the role `approver` on the staff list. The roles of an identity provider are unknown here.
        earlier:
          type: array
          items: { type: string }
          description: Up to 20 accounts that have approved one of this merchant's last 100 sales. They may have lost the role since.

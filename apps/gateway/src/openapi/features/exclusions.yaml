openapi: 3.1.0
info: { title: Exclusions, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/sales/{id}/exclusions:
    post:
      operationId: createExclusion
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Exclude accounts or an email domain from a sale
      description: |-
        Available once the sale is approved. Existing entries keep their ranks but are skipped, and new entries and reservations get
        `BUYER_BLOCKED` with the reason `buyer-excluded`. Existing orders, logins and other sales are not affected.

        Once the list of a draw has closed, the exclusion stays `pending` until `approveExclusion`, unless the merchant may publish
        without approval. An API key always needs approval then.

        It is safe to retry: the same target returns its existing exclusion. A sale can exclude 200 domains and 20,000 accounts.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
      requestBody:
        required: true
        x-max-bytes: 262144
        content: { application/json: { schema: { $ref: '#/components/schemas/ExclusionRequest' } } }
      responses:
        '200':
          description: The exclusion.
          content: { application/json: { schema: { $ref: '#/components/schemas/Exclusion' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/exclusions/preview:
    post:
      operationId: previewExclusion
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Preview an exclusion
      description: |-
        Changes nothing. It reads all of the sale's entries, so do not poll it.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
      requestBody:
        required: true
        x-max-bytes: 262144
        content: { application/json: { schema: { $ref: '#/components/schemas/ExclusionTarget' } } }
      responses:
        '200':
          description: Whom it would affect now.
          content: { application/json: { schema: { $ref: '#/components/schemas/ExclusionPreview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/exclusions/{exclusionId}/undo:
    post:
      operationId: undoExclusion
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Undo an exclusion
      description: |-
        Entries compete again at their old ranks, except raffle entries that a higher number has already passed. After the draw, this
        needs the same approval as excluding. It is safe to retry.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: '#/components/parameters/ExclusionId' }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/ExclusionUndo' } } }
      responses:
        '200':
          description: The exclusion.
          content: { application/json: { schema: { $ref: '#/components/schemas/Exclusion' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: '#/components/responses/ExclusionConflict' }

  /v1/admin/sales/{id}/exclusions/{exclusionId}/approve:
    post:
      operationId: approveExclusion
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Approve an exclusion, or its undo
      description: |-
        Approvers cannot approve their own requests. Merchants need the permission to publish without approval.
      x-roles: [approver, merchant]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: '#/components/parameters/ExclusionId' }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/ExclusionDecision' } } }
      responses:
        '200':
          description: The exclusion.
          content: { application/json: { schema: { $ref: '#/components/schemas/Exclusion' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: '#/components/responses/ExclusionConflict' }

  /v1/admin/sales/{id}/exclusions/{exclusionId}/reject:
    post:
      operationId: rejectExclusion
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Reject or withdraw a pending exclusion, or its undo
      description: |-
        Rejecting an undo leaves the exclusion `active`.
      x-roles: [approver, merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: '#/components/parameters/ExclusionId' }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/ExclusionDecision' } } }
      responses:
        '200':
          description: The exclusion.
          content: { application/json: { schema: { $ref: '#/components/schemas/Exclusion' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: '#/components/responses/ExclusionConflict' }

  /v1/admin/exclusions:
    get:
      operationId: listExclusions
      x-forward: { to: order }
      summary: List exclusions, newest first
      x-roles: [merchant, approver, operator, auditor, support]
      x-rights: [manage-sales]
      parameters:
        - { $ref: '#/components/parameters/ExclusionsOfSale' }
        - { $ref: '#/components/parameters/AwaitsApproval' }
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: A page of exclusions. Merchants see only their own.
          content:
            application/json:
              schema:
                type: object
                required: [items, nextCursor]
                properties:
                  items: { type: array, items: { $ref: '#/components/schemas/Exclusion' } }
                  nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }

components:
  parameters:
    ExclusionsOfSale: { name: saleId, in: query, schema: { $ref: 'common.yaml#/components/schemas/Id' } }
    AwaitsApproval:
      name: awaitsApproval
      in: query
      description: Whether the state is `pending` or `undo-pending`.
      schema: { type: boolean }
    ExclusionId: { name: exclusionId, in: path, required: true, schema: { $ref: 'common.yaml#/components/schemas/Id' } }
  responses:
    ExclusionConflict:
      description: Not possible in the exclusion's current state.
      x-codes: [INVALID_TRANSITION]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: 'problems.yaml#/components/schemas/Problem' }
              - type: object
                required: [code, state]
                properties:
                  code: { type: string, const: INVALID_TRANSITION }
                  state: { $ref: '#/components/schemas/ExclusionState' }
  schemas:
    ExcludedDomain:
      type: string
      minLength: 1
      maxLength: 253
      description: Such as `reseller.example`, including its subdomains. It is compared with the account ID or, if that has no `@`, with the email address in the buyer's token. Large email providers, privacy relays and public suffixes such as `uk.com` are rejected.
    ExcludedAccounts:
      type: array
      minItems: 1
      maxItems: 1000
      x-pasted: list
      items: { $ref: 'common.yaml#/components/schemas/Account' }
      description: Account IDs, without wildcards. One that is an email address covers all spellings of its mailbox. Entries may be pasted address lines, such as `Ann Lee <ann@shop.example>; bo@shop.example`.
    ExclusionReason:
      { type: string, minLength: 1, maxLength: 500, description: Saved in the audit log. Buyers don't see it. }
    ExclusionTarget:
      type: object
      description: Either `domain` or `accountIds`.
      properties:
        domain: { $ref: '#/components/schemas/ExcludedDomain' }
        accountIds: { $ref: '#/components/schemas/ExcludedAccounts' }
      additionalProperties: false
    ExclusionRequest:
      type: object
      description: Needs either `domain` or `accountIds`.
      required: [reason]
      properties:
        domain: { $ref: '#/components/schemas/ExcludedDomain' }
        accountIds: { $ref: '#/components/schemas/ExcludedAccounts' }
        reason: { $ref: '#/components/schemas/ExclusionReason' }
      additionalProperties: false
    ExclusionUndo:
      type: object
      required: [reason]
      properties:
        reason: { $ref: '#/components/schemas/ExclusionReason' }
      additionalProperties: false
    ExclusionDecision:
      type: object
      required: [change]
      properties:
        change:
          type: string
          enum: [exclude, undo]
          description: What you reviewed, so that an outdated page can't decide the opposite.
      additionalProperties: false
    ExclusionPreview:
      type: object
      required: [domain, entries, totalEntries, orders, needsApproval]
      properties:
        domain: { type: [string, 'null'], description: In lower-case ASCII. }
        entries: { type: integer, description: Matching queue or raffle entries that have no order. }
        totalEntries: { type: integer, description: All entries that have no order. }
        orders: { type: integer, description: 'Matching paid and unpaid orders, which an exclusion leaves alone.' }
        needsApproval: { type: boolean }
    ExclusionState:
      type: string
      enum: [pending, rejected, active, undo-pending, undone]
      description: An exclusion is in force while it is `active` or `undo-pending`.
    Exclusion:
      type: object
      required:
        [
          id,
          saleId,
          merchantId,
          state,
          domain,
          accountIds,
          reason,
          entries,
          refunds,
          afterDraw,
          createdBy,
          createdAt,
          approvedBy,
          appliedAt,
          undoBy,
          undoReason,
          undoneAt,
        ]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        merchantId: { type: string }
        state: { $ref: '#/components/schemas/ExclusionState' }
        domain: { type: [string, 'null'] }
        accountIds:
          type: array
          items: { type: string }
          description: One spelling per person. Addresses are hidden from callers who can't see recipients.
        reason: { type: string }
        entries:
          {
            type: integer,
            description: 'The entries that it matched when it took effect or, until then, when it was requested.',
          }
        refunds: { type: integer, description: The orders that are refunded along with it. }
        afterDraw: { type: boolean, description: Whether it took effect or was undone after the draw. }
        createdBy: { type: string, description: 'For an API key, the person who created the key.' }
        createdAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        approvedBy: { type: [string, 'null'] }
        appliedAt: { type: [string, 'null'], format: date-time }
        undoBy: { type: [string, 'null'] }
        undoReason: { type: [string, 'null'] }
        undoneAt: { type: [string, 'null'], format: date-time }

openapi: 3.1.0
info: { title: Household settlements, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/household-reviews/{id}/settlement-preview:
    get:
      operationId: previewHouseholdSettlement
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Preview settling a household review
      x-roles: [merchant]
      parameters:
        - { $ref: 'households.yaml#/components/parameters/ReviewId' }
        - { $ref: '#/components/parameters/KeptOrder' }
        - { $ref: '#/components/parameters/SettledDomain' }
      responses:
        '200':
          description: What `settleHouseholdReview` would do now.
          content: { application/json: { schema: { $ref: '#/components/schemas/HouseholdSettlementPreview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/household-reviews/{id}/settle:
    post:
      operationId: settleHouseholdReview
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: Keep one order of a household and refund the rest
      description: >-
        Releases the order to keep, and excludes the buyers of the other held orders from the sale. Those orders are refunded a few seconds
        after the exclusion takes effect, which may need `approveExclusion`. Orders that are shipped, disputed or no longer held by then
        are skipped. Safe to retry. Returns 409 if the group has changed, is already being settled, or has nothing to refund.
      x-roles: [merchant]
      parameters: [{ $ref: 'households.yaml#/components/parameters/ReviewId' }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/HouseholdSettlement' } } }
      responses:
        '200':
          description: The exclusion, which is `pending` if it needs approval.
          content: { application/json: { schema: { $ref: 'exclusions.yaml#/components/schemas/Exclusion' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  parameters:
    KeptOrder:
      {
        name: keepOrderId,
        in: query,
        required: true,
        description: The order to keep.,
        schema: { $ref: 'common.yaml#/components/schemas/Id' },
      }
    SettledDomain:
      {
        name: domain,
        in: query,
        description: The domain to exclude.,
        schema: { $ref: 'exclusions.yaml#/components/schemas/ExcludedDomain' },
      }

  schemas:
    HouseholdSettlement:
      type: object
      description: With `domain`, that whole domain is excluded instead of the refunded accounts, and must cover them all.
      required: [version, keepOrderId, reason]
      properties:
        version: { $ref: 'common.yaml#/components/schemas/Id', description: The version that you reviewed. }
        keepOrderId:
          { $ref: 'common.yaml#/components/schemas/Id', description: 'Any order in the group, even a shipped one.' }
        domain: { $ref: 'exclusions.yaml#/components/schemas/ExcludedDomain' }
        reason: { $ref: 'exclusions.yaml#/components/schemas/ExclusionReason' }
        cancelUnpaid: { $ref: 'exclusions.yaml#/components/schemas/CancelUnpaid' }
        laterSessions: { $ref: 'exclusions.yaml#/components/schemas/LaterSessions' }
      additionalProperties: false
    SparedOrder:
      type: object
      required: [orderId, cause]
      properties:
        orderId: { $ref: 'common.yaml#/components/schemas/Id' }
        cause:
          type: string
          enum: [released, shipped, redeemed, disputed, ended]
          description: '`released`: cleared to ship. `redeemed`: a voucher in it was used, but you can refund its other items with `refundOrder`.'
    HouseholdSettlementPreview:
      type: object
      required: [refunds, units, unitsWanted, reallocatesUntil, sharedDomain, entries, remainingOrders, needsApproval]
      properties:
        refunds: { type: integer, description: The number of orders to refund. }
        spared:
          type: array
          description: The other orders that won't be refunded.
          items: { $ref: '#/components/schemas/SparedOrder' }
        units: { type: integer, description: The units of goods that this frees. }
        unitsWanted:
          { type: integer, description: 'How many of them other buyers are waiting for, ignoring purchase limits.' }
        reallocatesUntil:
          type: [string, 'null']
          format: date-time
          description: The refunds must complete by then for the units to reach other buyers. Null if it is already too late.
        sharedDomain:
          type: [string, 'null']
          description: The email domain of all the refunded buyers, unless it belongs to a large provider.
        entries: { type: integer, description: The waiting entries that the exclusion covers. }
        remainingOrders: { type: integer, description: 'The orders that the excluded buyers keep, paid or not.' }
        unpaidOrders: { type: integer, description: Those of them that `cancelUnpaid` would cancel. }
        needsApproval: { type: boolean }

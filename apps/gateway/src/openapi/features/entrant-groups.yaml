openapi: 3.1.0
info: { title: Groups of entrants, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/entrant-groups:
    get:
      operationId: listEntrantGroups
      x-forward: { to: order, timeoutSeconds: 10 }
      summary: Find entrants who share an email domain or a network
      description: |-
        For each queue or raffle, lists up to ten domains and ten networks with at least five entrants, including winners. Large email
        providers and privacy relays are never listed.

        A sale with more than 2,000 entries is counted in the background. That count is reused for five minutes, or for 20 seconds
        if the sale's exclusions have changed.
      x-roles: [merchant, approver, operator]
      x-rights: [manage-sales]
      parameters:
        - { $ref: '#/components/parameters/GroupedSaleIds' }
      responses:
        '200':
          description: Leaves out sales that are unknown, belong to another merchant or have fewer than five entries.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items: { type: array, items: { $ref: '#/components/schemas/SaleEntrantGroups' } }

  /v1/admin/sales/{id}/entrant-group:
    get:
      operationId: getEntrantGroup
      x-forward: { to: order, timeoutSeconds: 30 }
      summary: List the accounts in a group of entrants
      description: It reads all of the sale's entries, so do not poll it.
      x-roles: [merchant]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: '#/components/parameters/GroupName' }
      responses:
        '200':
          description: The first 1,000 accounts that aren't excluded, in alphabetical order. Empty if there is no such group.
          content:
            application/json:
              schema:
                type: object
                required: [accountIds]
                properties:
                  accountIds: { type: array, items: { type: string } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/entrants/look-up:
    post:
      operationId: lookUpEntrant
      summary: Find a person in your sale
      description: |-
        Returns what support sees with `tellPerson`, limited to this sale. It covers all spellings of an email address, and the shop
        logins whose emails go to it. This is a POST to keep the address out of proxy logs. The audit log records each look-up,
        without the address.
      x-roles: [merchant]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/EntrantLookUpRequest' } } }
      responses:
        '200':
          description: What happened to the person in this sale.
          content: { application/json: { schema: { $ref: '#/components/schemas/EntrantLookUp' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    GroupedSaleIds:
      name: saleIds
      in: query
      required: true
      description: Up to 100 sales, separated by commas.
      style: form
      explode: false
      schema: { type: array, minItems: 1, maxItems: 100, items: { $ref: 'common.yaml#/components/schemas/Id' } }
    GroupName:
      name: name
      in: query
      required: true
      description: The group's `name`.
      schema: { type: string, minLength: 1, maxLength: 253 }
  schemas:
    EntrantLookUpRequest:
      type: object
      required: [accountId]
      properties:
        accountId:
          {
            $ref: 'common.yaml#/components/schemas/Account',
            x-pasted: one,
            description: An email address or account ID.,
          }
      additionalProperties: false
    EntrantLookUp:
      type: object
      required: [isFound, items]
      properties:
        isFound: { type: boolean, description: Whether the person has an entry or an order in this sale. }
        items:
          type: array
          description: One timeline for each of their accounts. If none is found, a single one that only says how the sale went, and whether the account is excluded.
          items: { $ref: 'persons.yaml#/components/schemas/Story' }
    SaleEntrantGroups:
      type: object
      required: [saleId, entrants, groups, countedAt, isCounting]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        entrants: { type: integer }
        groups: { type: array, items: { $ref: '#/components/schemas/EntrantGroup' } }
        countedAt: { type: [string, 'null'], format: date-time, description: Null until the first count is ready. }
        isCounting: { type: boolean, description: Ask again in a few seconds for a newer count. }
    EntrantGroup:
      type: object
      required: [kind, name, entrants, excluded, isStriking]
      properties:
        kind: { type: string, enum: [domain, network] }
        name:
          type: string
          description: A registrable domain, or a hash of an IPv4 /24 or IPv6 /48 that differs from sale to sale.
        entrants: { type: integer }
        excluded: { type: integer, description: How many of them are excluded. }
        isStriking:
          type: boolean
          description: Not counting excluded accounts, it has at least ten entrants and 5% of the total.

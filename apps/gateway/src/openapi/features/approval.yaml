openapi: 3.1.0
info: { title: Submitting and approving sales, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/sales/{id}/submit:
    post:
      operationId: submitSale
      summary: Submit a draft for approval
      description: |-
        `warnings` lists what would prevent the sale from being armed, such as missing codes or stock, and pictures that buyers will
        not see. It also names dates that are probably wrong: an opening more than 180 days ahead or more than a day ago, and a sale
        that stays open for more than 180 days. Warnings do not prevent the submission.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/SeenVersion' }
      responses:
        '200':
          description: The full sale.
          content: { application/json: { schema: { $ref: 'sales.yaml#/components/schemas/Sale' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/sales/{id}/recall:
    post:
      operationId: recallSale
      summary: Return a submitted sale to draft
      description: |-
        Lets the merchant edit and resubmit the sale, which is why approvers should send the `version` that they
        reviewed. Returns 409 if it has already been approved or rejected.
      x-roles: [merchant]
      x-rights: [manage-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/SeenVersion' }
      responses:
        '200':
          description: The full sale.
          content: { application/json: { schema: { $ref: 'sales.yaml#/components/schemas/Sale' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/sales/{id}/approve:
    post:
      operationId: approveSale
      summary: Approve a sale
      description: A sale approved after `opensAt` opens as soon as it is armed. Returns 403 to the account that submitted or last edited it, and 409 after `closesAt`.
      x-roles: [approver]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/SeenVersion' }
      responses:
        '200':
          description: The full sale.
          content: { application/json: { schema: { $ref: 'sales.yaml#/components/schemas/Sale' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/sales/{id}/reject:
    post:
      operationId: rejectSale
      summary: Reject a sale
      description: 'The account that submitted it gets 403.'
      x-roles: [approver]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: 'common.yaml#/components/parameters/SeenVersion' }
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: 'common.yaml#/components/schemas/ReasonRequest' } } }
      responses:
        '200':
          description: The full sale.
          content: { application/json: { schema: { $ref: 'sales.yaml#/components/schemas/Sale' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/sales/{id}/preflight:
    get:
      operationId: getPreflight
      x-forward: { to: promotion, timeoutSeconds: 10 }
      summary: Run a sale's preflight checks
      description: Runs all checks now. They are explained in `docs/build/sales.md#preflight`. Only operators get the `installation` check.
      x-roles: [merchant, approver, operator, auditor]
      x-rights: [manage-sales, publish-sales]
      parameters:
        - { $ref: 'common.yaml#/components/parameters/AdminSaleId' }
        - { $ref: '#/components/parameters/ExpectedVisitors' }
      responses:
        '200':
          description: The checks.
          content: { application/json: { schema: { $ref: '#/components/schemas/Preflight' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sales/{id}/changes:
    get:
      operationId: getSaleChanges
      x-forward: { to: promotion }
      summary: List the changes that an approver hasn't seen
      description: Compares the sale with its last rejected version or, if there is none, with the sale it was copied from.
      x-roles: [merchant, approver, operator, auditor]
      x-rights: [manage-sales]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The differences.
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleChanges' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    ExpectedVisitors:
      name: visitors
      in: query
      description: The expected crowd. Adds the rows `login-time`, `winner-email-time` and `payment-time`, which estimate its waits.
      schema: { type: integer, minimum: 1, maximum: 100000000 }
  schemas:
    SaleChanges:
      type: object
      required: [since, changes, more]
      properties:
        since:
          type: [object, 'null']
          required: [kind, saleId, title, at]
          properties:
            kind: { type: string, enum: [rejected, copied] }
            saleId: { $ref: 'common.yaml#/components/schemas/Id' }
            title: { type: string }
            at: { $ref: 'common.yaml#/components/schemas/Timestamp' }
            reason: { type: string, description: Why the version was rejected. }
          description: The version or sale that the sale is compared with. Null if there is none.
        changes:
          type: array
          items: { $ref: 'sales.yaml#/components/schemas/FieldChange' }
          description: Up to 1,000 changes, large ones first. Text is truncated to 300 characters.
        more: { type: integer, description: The number of changes not listed. }
    Preflight:
      type: object
      required: [ok, rows]
      properties:
        ok: { type: boolean }
        rows:
          type: array
          items:
            type: object
            required: [check, ok, detail]
            properties:
              check: { type: string }
              ok: { type: boolean }
              detail: { type: string }
              warning: { type: string, description: A problem that does not prevent arming. }
              reason:
                $ref: 'reasons.yaml#/components/schemas/ErrorReason'
                description: The key of `warning`, or else of `detail`. It is `passed` if the check has found nothing.
              params: { $ref: 'reasons.yaml#/components/schemas/ErrorParams' }

openapi: 3.1.0
info: { title: Keys for machines, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/keys:
    get:
      operationId: listApiKeys
      x-forward: { to: promotion }
      summary: List API keys, newest first
      description: |-
        Includes revoked and expired keys. Secrets are never returned. Without `merchantId`, an operator gets the keys of
        all merchants. An operator who is also a merchant gets their own, unless they send `createdBy`.
      x-roles: [merchant, operator]
      parameters:
        - { $ref: '#/components/parameters/KeysOfMerchant' }
        - { $ref: '#/components/parameters/KeysCreatedBy' }
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
      responses:
        '200':
          description: A page of keys.
          content: { application/json: { schema: { $ref: '#/components/schemas/ApiKeyPage' } } }
    post:
      operationId: createApiKey
      summary: Create an API key
      description: |-
        The `secret` is returned only once, so if you lose the response, revoke the key and create another. A merchant
        can have 1,000 active keys, each with a unique name. Rights and expiry can't be changed later. The audit log
        attributes actions to the key, while a sale's `submittedBy` and `proposedBy` show the person who created it.
      x-roles: [merchant]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/ApiKeyInput' } } }
      responses:
        '201':
          description: The key, with its secret.
          content: { application/json: { schema: { $ref: '#/components/schemas/NewApiKey' } } }

  /v1/admin/keys/{id}:
    delete:
      operationId: revokeApiKey
      summary: Revoke a key
      description: All gateways reject the key within two seconds, although requests in progress, such as uploads, still finish. It is safe to retry.
      x-roles: [merchant, operator]
      parameters:
        [{ $ref: '#/components/parameters/ApiKeyId' }, { $ref: 'common.yaml#/components/parameters/OfMerchant' }]
      responses:
        '200':
          description: The revoked key.
          content: { application/json: { schema: { $ref: '#/components/schemas/ApiKey' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    KeysOfMerchant:
      name: merchantId
      in: query
      description: Only keys of this merchant. Merchants can list only their own.
      schema: { $ref: 'common.yaml#/components/schemas/Account' }
    KeysCreatedBy:
      name: createdBy
      in: query
      description: Only keys that this account created. Letter case is ignored.
      schema: { $ref: 'common.yaml#/components/schemas/Account' }
    ApiKeyId:
      name: id
      in: path
      required: true
      description: The `id` of the key, not its secret.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  schemas:
    KeyRight:
      type: string
      enum: [place-orders, read-orders, report-money, hand-over, ship, manage-sales, publish-sales, read-figures]
      description: Each operation lists the rights that permit it in `x-rights`. `publish-sales` is valid only while the merchant can self-publish (`allowSelfPublishing`), which is checked at every call.
    ApiKeyInput:
      type: object
      required: [name, rights]
      properties:
        name:
          {
            type: string,
            minLength: 1,
            maxLength: 100,
            x-text: line,
            description: A name for the server or till that uses the key.,
          }
        rights: { type: array, minItems: 1, maxItems: 8, items: { $ref: '#/components/schemas/KeyRight' } }
        expiresAt:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/TimestampInput' }, { type: 'null' }]
          description: By default, the key is valid until it is revoked.
      additionalProperties: false
    ApiKey:
      type: object
      required: [id, merchantId, name, rights, ending, state, createdBy, createdAt, expiresAt, lastUsedAt, revokedAt]
      properties:
        id: { type: string, description: 'Also the account under which the key acts, for example in the audit log.' }
        merchantId: { type: string }
        name: { type: string }
        rights: { type: array, items: { $ref: '#/components/schemas/KeyRight' } }
        ending: { type: string, description: The last four characters of the secret. }
        state: { type: string, enum: [active, expired, revoked] }
        createdBy: { type: string }
        createdAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        expiresAt: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }] }
        lastUsedAt:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
          description: Can lag by up to a minute. Null if the key has never been used.
        revokedAt: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }] }
    NewApiKey:
      allOf:
        - { $ref: '#/components/schemas/ApiKey' }
        - type: object
          required: [secret]
          properties:
            secret: { type: string, pattern: '^fgk_', description: Send this as the bearer token. }
    ApiKeyPage:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/ApiKey' } }
        nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }

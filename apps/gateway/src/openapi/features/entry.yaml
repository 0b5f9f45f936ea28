openapi: 3.1.0
info: { title: Entering a sale, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/sales/{saleId}/line:
    get:
      operationId: getSaleLine
      deprecated: true
      summary: Get the called line's counter and draw
      description: |-
        **Deprecated.** Use `getQueueEntry` for a buyer's position and `getSaleStock` for the queue's progress.

        Clients that joined with an entry token poll this until `counter` reaches their number. Poll again after half of
        the estimated wait, or after `lookAgainMs` if you have no estimate. Cacheable for a second.

        A drop page doesn't need this call, but auditors can still use it to record a draw's `seedHash`, `beacon` and
        `digest` in advance.
      security: []
      x-roles: []
      parameters:
        - { $ref: 'common.yaml#/components/parameters/SaleId' }
        - { $ref: 'common.yaml#/components/parameters/IfNoneMatch' }
      responses:
        '200':
          description: The line's current state.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleLine' } } }
        '304':
          description: Unchanged since the given ETag.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/sales/{saleId}/audience:
    post:
      operationId: joinAudience
      summary: Redeem a presale code
      description: Adds the buyer to the sale's audience (allowlist). If they are already in it, the code isn't used up. Accounts that guess codes are blocked.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/AudienceCode' } } }
      responses:
        '200':
          description: The account may buy in this sale.
          content:
            application/json:
              schema:
                type: object
                required: [saleId]
                properties: { saleId: { $ref: 'common.yaml#/components/schemas/Id' } }
        '403': { $ref: 'problems.yaml#/components/responses/ReservationForbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/sales/{saleId}/challenge:
    post:
      operationId: createChallenge
      summary: Get a proof-of-work puzzle
      description: |-
        Required if the sale's `challenge` is `proof-of-work`. Returns an ALTCHA (version 2) puzzle that is valid for
        this account and sale for three minutes, even before the opening.

        Solve it with ALTCHA's widget or `altcha-lib`, and pass the result as `solution` to `putQueueEntry` or
        `createEntryToken`. Send either the object `{ challenge: <puzzle>, solution }` or the widget's value, which is
        the same JSON in base64.

        You can retry a queue entry with the same solution. A solution yields only one entry token, so get a new puzzle
        if that response is lost.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      responses:
        '200':
          description: The puzzle.
          content: { application/json: { schema: { $ref: '#/components/schemas/Challenge' } } }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/sales/{saleId}/entry-token:
    post:
      operationId: createEntryToken
      summary: Get an entry token
      description: |-
        You need an entry token to reserve directly with `createReservation`, or to enter a raffle that has a challenge.
        You don't need one to join the queue.

        Tokens are available once the sale opens, even if it is sold out, and in a raffle even while it is paused. A
        token is valid for this account and sale for two minutes or until the sale closes, and covers any number of
        attempts. If other buyers have yet to be called, it comes with a number behind them in `line`: use
        `putQueueEntry` instead of waiting.

        A first-come sale issues tokens from its announcement until it ends, and never with a number. Get one in advance
        and renew it before `expiresAt`, so that buying takes a single request.
      x-roles: [buyer]
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }]
      requestBody:
        required: false
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/EntryTokenRequest' } } }
      responses:
        '200':
          description: The token.
          content: { application/json: { schema: { $ref: '#/components/schemas/EntryToken' } } }
        '403': { $ref: 'problems.yaml#/components/responses/EntryForbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/SaleClosed' }
        '425': { $ref: 'problems.yaml#/components/responses/SaleNotOpen' }

components:
  schemas:
    Challenge:
      type: object
      properties:
        puzzle: { description: The input for the ALTCHA solver. }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
      x-open: true
    EntryTokenRequest:
      type: object
      properties:
        solution:
          description: The solved puzzle from `createChallenge`, if the sale requires one.
          x-open: true
        join:
          type: boolean
          deprecated: true
          description: >-
            **Deprecated.** Use `putQueueEntry`, which needs no token or timing. Takes a number in the called line, even
            before the opening, with a token that lasts for the whole wait. The client must reserve within three seconds
            of being called. A person has one number, and goes to the back after using it. An ineligible account gets
            `SALE_NOT_OPEN` before the opening, and a token without a number afterwards. Raffles and first-come sales ignore it.
      additionalProperties: false
    EntryToken:
      type: object
      required: [token, expiresAt]
      properties:
        token: { type: string }
        expiresAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        line: { oneOf: [{ $ref: '#/components/schemas/LinePlace' }, { type: 'null' }] }
        now:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: The server time of this response, which saves a call to `getTime`.
    LinePlace:
      deprecated: true
      type: object
      required: [number, pseudonym, drawAt]
      properties:
        number:
          type: [integer, 'null']
          description: The account's number. Null before the draw. Afterwards, compute it from the line's `draw` as 1 + ⌊joined × HMAC-SHA256(key, pseudonym) ÷ 2²⁵⁶⌋.
        pseudonym: { type: string, description: Identifies the account in the draw and in the sale's exports. }
        drawAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
      description: "**Deprecated.** Use `rank` from `getQueueEntry`. The account's position in the called line, or null if it can reserve immediately."
    SaleLine:
      deprecated: true
      description: '**Deprecated.** Use `queue` from `getSaleStock`.'
      type: object
      required:
        - saleId
        - at
        - state
        - drawAt
        - opensAt
        - joined
        - seedHash
        - beacon
        - digest
        - draw
        - counter
        - validFrom
        - last
        - perSecond
        - unitsPerNumber
        - unitsLeft
        - unitsUnpaid
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        at: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        state:
          type: string
          enum: [none, joining, drawn, calling, paused, sold-out, over]
          description: '`none`: no line. `joining`: before the draw. `drawn`: before the opening. `sold-out`: units may return, or more are released later. `over`: nothing can be bought any more.'
        drawAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        joined: { type: integer, minimum: 0, description: Accounts that joined before the draw. }
        seedHash:
          type: string
          description: The seed's SHA-256 in hex, which commits the platform to the seed before anyone joins.
        beacon:
          type: [object, 'null']
          required: [chain, round, at]
          properties:
            chain: { type: string, description: 'The drand chain hash, in hex.' }
            round: { type: integer, minimum: 1 }
            at: { $ref: 'common.yaml#/components/schemas/Timestamp' }
          description: The public beacon round that will decide the draw. It is announced when the first account joins, and published after `digest`. Null if no beacon is used.
        digest:
          type: [string, 'null']
          description: SHA-256 of the sorted pseudonyms in the draw, in hex. Null until the list is closed.
        draw: { oneOf: [{ $ref: '#/components/schemas/LineDraw' }, { type: 'null' }] }
        counter: { type: integer, minimum: 0, description: The highest number called so far. It never decreases. }
        validFrom:
          {
            type: integer,
            minimum: 1,
            description: 'Always 1, because a number stays valid until it is used for a reservation.',
          }
        last: { type: integer, minimum: 0, description: The last number issued. }
        perSecond:
          type: [number, 'null']
          description: How fast the counter moves. Null until it has moved for 15 seconds.
        unitsPerNumber: { type: number, minimum: 0, description: The recent average of units sold per number called. }
        unitsLeft: { type: integer, minimum: 0 }
        unitsUnpaid:
          { type: integer, minimum: 0, description: 'Units held by unpaid orders, which may become available again.' }
        nextUnitsAt: { $ref: 'common.yaml#/components/schemas/NextUnitsAt' }
        plannedPerSecond:
          type: number
          minimum: 0
          description: The counter's planned speed, available even while `perSecond` is null. Use it to schedule polls, but it is too rough to show to buyers.
        lookAgainMs:
          type: integer
          minimum: 0
          description: How long to wait before polling again, unless the buyer's turn may come sooner. It grows with the crowd, up to 30 seconds. Add up to 50% random jitter.
    LineDraw:
      type: object
      required: [joined, key, seed, digest, beacon]
      properties:
        joined: { type: integer, minimum: 1, description: Accounts in the draw. }
        key: { type: string, description: "The SHA-256 of the seed, the digest and the beacon's randomness, in hex." }
        seed: { type: string, description: Hex-encoded. }
        digest: { type: string, description: 'SHA-256 of the sorted pseudonyms in the draw, in hex.' }
        beacon:
          type: [object, 'null']
          required: [chain, round, randomness, signature]
          properties:
            chain: { type: string, description: 'The drand chain hash, in hex.' }
            round: { type: integer, minimum: 1 }
            randomness: { type: string, description: 'SHA-256 of the signature, in hex.' }
            signature: { type: string, description: Hex-encoded. }
          description: The public beacon round that decided the draw. Null if none was used, in which case the draw can't be proven.
    AudienceCode:
      type: object
      required: [code]
      properties: { code: { type: string, minLength: 1, maxLength: 100 } }
      additionalProperties: false

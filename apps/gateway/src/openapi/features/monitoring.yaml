openapi: 3.1.0
info: { title: 'Lines, queues and live figures', version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/lines:
    get:
      operationId: listLines
      summary: The waiting lines, and the pace that they share
      description: As this gateway knows them, also while other parts of the platform do not answer. The switches `line.*` change the pace, and stop the counters.
      x-roles: [operator]
      responses:
        '200':
          description: 'The lines by opening, until the planned end of their sales.'
          content: { application/json: { schema: { $ref: '#/components/schemas/Lines' } } }
        '400': { $ref: 'problems.yaml#/components/responses/InvalidRequest' }

  /v1/admin/queues:
    get:
      operationId: listQueues
      x-forward: { to: order }
      summary: What waits in the queues of all services
      x-roles: [operator]
      responses:
        '200':
          description: Every queue.
          content: { application/json: { schema: { $ref: '#/components/schemas/Queues' } } }

  /v1/admin/live:
    get:
      operationId: streamLiveSale
      summary: Follow a running sale by server-sent events
      description: |-
        Sends the sale at once, and then twice a second. Only the first event has all `items` and the `course`; later ones have the
        items that changed. The stream also works while other parts of the platform do not answer. Merchants follow their own sales.
        A gateway serves at most 200 of these streams.
      x-roles: [merchant, approver, operator, auditor]
      parameters: [{ $ref: '#/components/parameters/LiveSaleId' }]
      responses:
        '200':
          description: Events. The schema is the JSON in the `data:` field of each.
          content: { text/event-stream: { schema: { $ref: '#/components/schemas/LiveSale' } } }
          x-sse:
            event: sale
            data: { $ref: '#/components/schemas/LiveSale' }
            heartbeat: comment
            heartbeatSeconds: 15
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

components:
  parameters:
    LiveSaleId:
      name: saleId
      in: query
      required: true
      description: The sale.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }

  schemas:
    Lines:
      type: object
      required: [reservationsPerSecond, limitedBy, calling, items]
      properties:
        reservationsPerSecond:
          type: [number, 'null']
          minimum: 0
          description: 'The pace: for so many reservations the lines together call buyers. Null while there are no lines.'
        limitedBy:
          type: [string, 'null']
          enum: [demand, gateways, postgres, operator, null]
          description: 'What limits the pace. `demand`: nothing, the called buyers come no faster. `operator`: it is set by hand.'
        calling: { type: boolean, description: 'False: an operator has stopped the counters.' }
        items: { type: array, items: { $ref: '#/components/schemas/LineStatus' } }
    LineStatus:
      type: object
      required: [saleId, state, at, drawAt, opensAt, joined, counter, last, waiting, perSecond, stillSince, unitsLeft]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        state: { type: string, enum: [none, joining, drawn, calling, paused, sold-out, over] }
        at: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        drawAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        joined: { type: integer, minimum: 0, description: Accounts that joined before the draw. }
        counter: { type: integer, minimum: 0, description: Numbers up to this one are called. }
        last: { type: integer, minimum: 0, description: The last number that was given. }
        waiting:
          type: integer
          minimum: 0
          description: Waiting entries, plus buyers who joined with an entry token and have not ordered yet.
        items: { $ref: 'queue.yaml#/components/schemas/QueueDemand' }
        perSecond: { type: number, minimum: 0, description: How fast the counter moves. }
        stillSince:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
          description: 'Since when nobody is called although the sale sells and buyers wait. Null: the counter moves.'
        unitsLeft: { type: integer, minimum: 0 }
      description: 'A waiting line. `at`: when its counter was last read, usually within the last two seconds.'
    LiveSale:
      type: object
      required:
        - saleId
        - title
        - at
        - opensAt
        - closesAt
        - state
        - condition
        - units
        - items
        - orders
        - perSecond
        - refusals
        - undecidedMs
        - line
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        at: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        mode: { $ref: 'sales.yaml#/components/schemas/SaleMode' }
        entriesCloseAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: Only for a raffle. `getAdminRaffle` has its state, because `condition` is about reservations.
        state: { $ref: 'common.yaml#/components/schemas/SaleState' }
        condition: { $ref: '#/components/schemas/SaleCondition' }
        units:
          type: object
          required: [left, unpaid, quota, items, soldOutItems]
          properties:
            left: { type: integer, minimum: 0 }
            unpaid: { type: integer, minimum: 0, description: 'Units of unpaid orders, which may come back.' }
            quota: { type: integer, minimum: 0 }
            items: { type: integer, minimum: 0 }
            soldOutItems: { type: integer, minimum: 0 }
          description: The units of all items together.
        items: { type: array, items: { $ref: '#/components/schemas/LiveItem' } }
        orders:
          type: [object, 'null']
          required: [reserved, ordered, open, paid, released, amount]
          properties:
            reserved: { type: integer, minimum: 0, description: Reservations that Postgres has decided. }
            ordered: { type: integer, minimum: 0, description: 'Of these, the ones that could be paid.' }
            open: { type: integer, minimum: 0, description: Orders that wait for their payment. }
            paid: { type: integer, minimum: 0 }
            released:
              { type: integer, minimum: 0, description: 'Orders that ended without a payment, or were refunded.' }
            amount: { $ref: 'common.yaml#/components/schemas/Money' }
          description: 'All orders of the sale. `amount`: the price of the paid ones. Null until the orders were counted.'
        perSecond:
          allOf:
            - { $ref: '#/components/schemas/SaleSecond' }
            - { type: object, required: [attempts], properties: { attempts: { type: integer, minimum: 0 } } }
          description: The last second.
        course:
          type: array
          maxItems: 300
          items: { $ref: '#/components/schemas/SaleSecond' }
          description: 'In the first event: the seconds before the last one, the latest last.'
        refusals:
          type: array
          items:
            type: object
            required: [code, scope, count]
            properties:
              code:
                type: string
                enum:
                  - INVALID_REQUEST
                  - UNAUTHENTICATED
                  - FORBIDDEN
                  - ENTRY_TOKEN_INVALID
                  - CHALLENGE_FAILED
                  - BUYER_BLOCKED
                  - NOT_ELIGIBLE
                  - SALE_NOT_FOUND
                  - ITEM_NOT_FOUND
                  - SOLD_OUT
                  - LIMIT_REACHED
                  - SALE_PAUSED
                  - SALE_ENDED
                  - PAYLOAD_TOO_LARGE
                  - UNSUPPORTED_MEDIA_TYPE
                  - IDEMPOTENCY_KEY_REUSED
                  - SALE_NOT_OPEN
                  - RATE_LIMITED
                  - INTERNAL
                  - OVERLOADED
                  - UNAVAILABLE
                  - OUTCOME_UNKNOWN
              scope:
                type: [string, 'null']
                description: 'Of a limit: `ip`, `account`, `sale`, `item`, `unpaid` or `session`. `LIMIT_REACHED` with `price` counts `PRICE_CHANGED`.'
              count: { type: integer, minimum: 1 }
          description: 'Refused attempts in the last ten seconds, the most frequent reason first.'
        undecidedMs:
          type: integer
          minimum: 0
          description: 'For how long the oldest reservation has waited for its order. 0: none waits.'
        line:
          type: [object, 'null']
          required: [waiting, counter, perSecond, stillSince, calling, pace, limitedBy]
          properties:
            waiting: { type: integer, minimum: 0, description: As in `LineStatus`. }
            items: { $ref: 'queue.yaml#/components/schemas/QueueDemand' }
            counter: { type: integer, minimum: 0, description: Numbers up to this one are called. }
            perSecond: { type: number, minimum: 0, description: How fast the counter moves. }
            stillSince: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }] }
            calling: { type: boolean, description: 'False: an operator has stopped the lines.' }
            pace:
              type: [number, 'null']
              minimum: 0
              description: 'For so many reservations a second all lines together call buyers.'
            limitedBy:
              type: [string, 'null']
              enum: [demand, gateways, postgres, operator, null]
              description: What limits the pace.
          description: The waiting line. Null if the sale has none.
      description: A running sale at the time `at`.
    LiveItem:
      type: object
      required: [id, title, left, unpaid, quota]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        left: { type: integer, minimum: 0 }
        unpaid: { type: integer, minimum: 0 }
        quota: { type: integer, minimum: 0 }
    SaleSecond:
      type: object
      required: [reservations, orders, payments, releases]
      properties:
        reservations: { type: integer, minimum: 0 }
        orders: { type: integer, minimum: 0 }
        payments: { type: integer, minimum: 0 }
        releases: { type: integer, minimum: 0 }
      description: What happened in one second.
    SaleCondition:
      type: object
      required: [is, why]
      properties:
        is: { type: string, enum: [selling, waiting, still, over] }
        why:
          type: [string, 'null']
          enum:
            - null
            - late-orders
            - crowded
            - quiet
            - opening
            - paused
            - line-stopped
            - sold-out
            - not-armed
            - switched-off
            - no-news
            - redis
            - postgres
            - line
            - refused
            - ended
            - withdrawn
      description: |-
        Whether the sale sells, waits, stands still although it should sell, or is over, and why.

        - `late-orders`: the oldest reservation has waited 5 s for Postgres.
        - `crowded`: at least a tenth of the refusals are `OVERLOADED`.
        - `quiet`: no attempt has come for 10 s.
        - `paused`, `line-stopped`: an operator did this.
        - `not-armed`: the sale is not loaded.
        - `switched-off`: the switch `reservations.enabled` is off.
        - `no-news`: seckill sends no news.
        - `redis`: the stock is being loaded into Redis.
        - `postgres`: reservations have waited 30 s for Postgres, so new ones are refused.
        - `line`: the waiting line has called no number for 5 s.
        - `refused`: all attempts are refused for unusual reasons, such as invalid entry tokens.
    Queues:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Queue' } }
    Queue:
      type: object
      required: [name, waiting, oldestSeconds, drainSeconds, retrying, deadLetters, consumers]
      properties:
        name: { type: string, description: 'The service that consumes the queue, a dot, and what it does.' }
        waiting: { type: integer, minimum: 0, description: Messages that no consumer has taken yet. }
        oldestSeconds: { type: [integer, 'null'], description: Age of the oldest of them. }
        drainSeconds:
          type: [integer, 'null']
          description: 'In how many seconds none will wait, at the present pace. Null if none waits, or if they do not become fewer.'
        retrying: { type: integer, minimum: 0, description: Messages that have failed and wait for their next attempt. }
        deadLetters: { type: integer, minimum: 0 }
        consumers: { type: integer, minimum: 0, description: Processes that take messages from the queue. }

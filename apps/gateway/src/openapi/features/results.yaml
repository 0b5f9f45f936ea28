openapi: 3.1.0
info: { title: Results of sales, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/sales/{id}/overview:
    get:
      operationId: getSaleOverview
      x-forward: { to: order, timeoutSeconds: 10 }
      summary: Get a sale's status, entries and units
      description: |-
        The summary that the console, the CLI and digests show, from approval until the sale is purged. It takes no
        locks, but reads the sale's orders, so poll a large sale only every few seconds.
      x-roles: [merchant, approver, operator, auditor]
      x-rights: [manage-sales, read-figures]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The sale at one moment.
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleOverview' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/lapsing-wins:
    get:
      operationId: listLapsingWins
      x-forward: { to: order, timeoutSeconds: 10 }
      summary: Find your sales in which most wins expire unpaid
      description: Checks your 20 latest sales that can still sell and have expired orders. Each item has the `lapsingWins` of that sale's overview.
      x-roles: [merchant]
      x-rights: [manage-sales]
      responses:
        '200':
          description: The sales, latest opening first.
          content:
            application/json:
              schema:
                type: object
                required: [items]
                properties:
                  items:
                    type: array
                    items:
                      type: object
                      required: [saleId, title, lapsingWins]
                      properties:
                        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
                        title: { type: string }
                        lapsingWins: { $ref: '#/components/schemas/LapsingWins' }

  /v1/admin/sales/{id}/result:
    get:
      operationId: getSaleResult
      x-forward: { to: order, timeoutSeconds: 60 }
      summary: Get a sale's results
      description: Reports revenue, units and demand, with advice for next time. Available from approval until the sale is purged.
      x-roles: [merchant, approver, operator, auditor]
      x-rights: [manage-sales, read-figures]
      parameters: [{ $ref: 'common.yaml#/components/parameters/AdminSaleId' }]
      responses:
        '200':
          description: The result so far.
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleResult' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/sale-totals:
    get:
      operationId: listSaleTotals
      x-forward: { to: order }
      summary: List unit and revenue totals for several sales
      description: |-
        Responds quickly regardless of the number of orders, because `kept` is cached. Once the cached value is a
        hundred times as old as it took to compute, a request starts a recount and waits up to half a second for it.
      x-roles: [merchant, approver, operator, auditor]
      x-rights: [manage-sales, read-figures]
      parameters: [{ $ref: '#/components/parameters/TotalSaleIds' }]
      responses:
        '200':
          description: The totals. Sales that were never approved, were purged, or belong to another merchant are left out.
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleTotals' } } }

components:
  parameters:
    TotalSaleIds:
      name: saleIds
      in: query
      required: true
      description: Up to 100 sales, comma-separated.
      style: form
      explode: false
      schema: { type: array, minItems: 1, maxItems: 100, items: { $ref: 'common.yaml#/components/schemas/Id' } }
  schemas:
    SaleOverview:
      type: object
      required: [saleId, status, askedToAccept, total, items]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        status: { $ref: '#/components/schemas/OverviewStatus' }
        nextAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: The opening while `upcoming`, and the last moment to enter the draw while `joining`.
        waitlistUntil: { $ref: 'queue.yaml#/components/schemas/WaitlistUntil' }
        askedToAccept:
          {
            type: integer,
            description: Waiting entries that have yet to accept a higher price. Zero once the queue has ended.,
          }
        lapsingWins: { $ref: '#/components/schemas/LapsingWins' }
        attempts:
          type: integer
          description: Only in a first-come sale. The requests to reserve at all gateways, which report them every 5 seconds.
        soldOutAfterMs:
          type: integer
          description: Only in a first-come sale with no units left. The time from the opening until its last item sold out, as in the result.
        total: { $ref: '#/components/schemas/OverviewFigures' }
        items: { type: array, items: { $ref: '#/components/schemas/OverviewItem' } }
    LapsingWins:
      type: object
      description: Present while most wins expire unpaid and other entries are waiting for the units. Only in raffles and sales with `winnersWindowSeconds`.
      required: [expired, paid, windowSeconds]
      properties:
        expired: { type: integer, description: Winners' orders that expired unpaid. }
        paid: { type: integer, description: Winners' orders that were paid. }
        windowSeconds: { type: integer, description: How long new winners have to pay. }
        suggestedWindowSeconds:
          type: integer
          description: A `winnersWindowSeconds` that leaves enough rounds to reach buyers who pay. Absent in a raffle, whose window can't be shortened.
    OverviewStatus:
      type: string
      description: |-
        What the sale is doing, or what its queue is waiting for. Expect new values. `serving`: entries are getting orders. `selling`:
        units are free and nobody is waiting, which in a raffle is `all-served`. `stopped`: by an operator. `stalled`: by a fault.
        `other-session`: an earlier session has to finish. `price-changed`, `no-inventory` and `skipped`: wanted units are free, but their
        entries have to accept a price, lack inventory or codes, or are ineligible. `waitlist`: closed, but returned units still go to the queue.
      enum:
        [
          upcoming,
          joining,
          drawing,
          draw-late,
          paused,
          stopped,
          stalled,
          other-session,
          serving,
          price-changed,
          no-inventory,
          skipped,
          awaiting-payment,
          next-wave,
          needs-stock,
          selling,
          all-served,
          sold-out,
          waitlist,
          ended,
          cancelled,
        ]
    OverviewFigures:
      type: object
      description: A cart counts once in the total, and once per item that it asked for. Units include those of direct orders.
      required: [entered, waiting, units, awaitingPayment, paid, expired, left, writtenOff, passedOn]
      properties:
        entered:
          type: integer
          description: Buyers who are waiting, have won or are excluded, without those who left the queue. A winner who rejoins counts once. In a raffle, every entry on its list.
        waiting:
          {
            type: integer,
            description: 'Entries without an order, including skipped ones. After the end, those that got nothing.',
          }
        units:
          {
            type: integer,
            description: '`awaitingPayment + paid + left + writtenOff + passedOn`, without unreleased waves.',
          }
        awaitingPayment: { type: integer, description: Units held by unpaid orders. }
        paid: { type: integer, description: Units that buyers have paid for and keep. }
        expired:
          { type: integer, description: Units of orders that were not paid in time. A unit can expire more than once. }
        left: { type: integer, description: Available units. }
        writtenOff: { type: integer, description: Units that cannot be sold again. }
        passedOn: { type: integer, description: Units that went to a later session. }
    OverviewItem:
      allOf:
        - { $ref: '#/components/schemas/OverviewFigures' }
        - type: object
          required: [itemId, title]
          properties:
            itemId: { $ref: 'common.yaml#/components/schemas/Id' }
            title: { type: string, description: "Includes the variant's options, such as its size." }
    SaleResult:
      type: object
      required: [saleId, money, orders, waited, attempts, items, curve, advice]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        money:
          type: object
          description: The `money` of the report, and `kept`, which is `taken - returned - waiting`.
          required: [taken, returned, waiting, kept]
          properties:
            taken: { $ref: 'common.yaml#/components/schemas/Money' }
            returned: { $ref: 'common.yaml#/components/schemas/Money' }
            waiting: { $ref: 'common.yaml#/components/schemas/Money' }
            kept: { $ref: 'common.yaml#/components/schemas/Money' }
            tax:
              {
                $ref: 'common.yaml#/components/schemas/Money',
                description: 'The tax in `kept`, if the sale has tax rates.',
              }
        orders:
          type: object
          required: [reserved, paid, expired, open]
          properties:
            reserved: { type: integer }
            paid: { type: integer, description: Excludes fully refunded orders. }
            expired: { type: integer, description: Not paid in time. }
            open: { type: integer, description: Can still be paid. }
        waited:
          type: integer
          description: The number of accounts that joined the queue. It becomes final shortly after the sale ends.
        attempts:
          oneOf: [{ $ref: '#/components/schemas/ResultAttempts' }, { type: 'null' }]
          description: Null if the sale opened before the platform stored attempts, and none came later.
        items: { type: array, items: { $ref: '#/components/schemas/ResultItem' } }
        curve:
          type: array
          description: The 600 seconds after the first reservation, omitting those without activity.
          items:
            type: object
            required: [second, reserved, paid]
            properties: { second: { type: integer }, reserved: { type: integer }, paid: { type: integer } }
        advice:
          type: array
          description: What to do next time, the most important first.
          items: { $ref: '#/components/schemas/ResultAdvice' }
        obstacles:
          type: array
          description: What kept units from buyers who wanted them, for at most three items. Such items are not in the advice `unsold`.
          items: { $ref: '#/components/schemas/ResultObstacle' }
    ResultAttempts:
      type: object
      description: |-
        Direct requests to reserve before the end of the sale, at all gateways. Queue entries are in `getSaleOverview`.
        One buyer can make many, or none if the page shows that nothing is
        left. Gateways store their counts every 5 seconds and when they stop, so a crash loses the last seconds.
      required: [total, refused, reasons, sinceOpening]
      properties:
        total: { type: integer }
        refused: { type: integer }
        reasons:
          type: array
          description: The most frequent first.
          items:
            type: object
            required: [reason, count]
            properties:
              reason: { type: string, enum: [sold-out, limit, not-invited, too-early, too-fast, paused, busy, other] }
              count: { type: integer }
        limits:
          type: array
          description: The refusals with the reason `limit`, by the limit that refused them. The most frequent first.
          items:
            type: object
            required: [limit, count]
            properties:
              limit:
                type: string
                description: '`sale` and `item` limit units per account, `ip` units per IP address, `unpaid` unpaid reservations, and `session` each buyer to one session. Expect new values.'
              count: { type: integer }
        sinceOpening: { type: boolean, description: False if the sale opened before the platform stored attempts. }
    ResultItem:
      type: object
      description: '`units` is `sold + held + left + writtenOff + passedOn`.'
      required: [itemId, skuId, revenue, units, sold, left, soldOutAfterMs, missed]
      properties:
        itemId: { $ref: 'common.yaml#/components/schemas/Id' }
        skuId: { type: string }
        revenue:
          $ref: 'common.yaml#/components/schemas/Money'
          description: The `sold` units at the prices at which they were ordered. Fees, and refunds that name no item, count only in the sale's `money`.
        units: { type: integer, description: 'All units that were offered, without waves that were not released.' }
        sold:
          type: integer
          description: Units that buyers keep. A refund by item is deducted immediately, and a full refund once it completes.
        held: { type: integer, description: Units held by unpaid orders. }
        left: { type: integer, description: Available units. }
        writtenOff:
          type: integer
          description: 'Units that cannot be sold again: they were refunded after being sent, were missing, or had no code.'
        passedOn: { type: integer, description: Units that went to a later session. }
        soldOutAfterMs:
          type: [integer, 'null']
          description: The time from the opening to the first sell-out after the last wave or restock. Null if the item never sold out, or if more than a tenth of its units went to a later session.
        missed:
          type: integer
          description: Attempts that found this item sold out. Once a sale with several items is completely sold out, most attempts are rejected unread and aren't attributed to an item. In a raffle, the entries that didn't win.
        entries: { type: integer, description: Only in a raffle. }
    ResultObstacle:
      type: object
      required: [kind, itemId, count]
      properties:
        kind:
          type: string
          description: >-
            `codes-missing`: `count` paid orders were refunded because no code was left. `entries-not-reached`: a raffle
            has units left, although `count` entries wait for one. `restock-unsold`: the item sold out and got more
            units, and `count` units are left. `winners-did-not-pay`: units expired and stayed unsold, although `count`
            entries were in the queue. `queue-not-served`: the same for any other reason. Expect new values.
        itemId: { $ref: 'common.yaml#/components/schemas/Id' }
        count: { type: integer }
    ResultAdvice:
      type: object
      required: [kind, count]
      properties:
        kind:
          type: string
          enum: [all-sold-out, item-sold-out, unpaid, unsold, limit, not-invited, busy]
          description: '`count` is reservations for `unpaid`, all units that are left or were passed on for `unsold`, and otherwise refused attempts, or in a raffle entries.'
        count: { type: integer }
        itemId:
          {
            $ref: 'common.yaml#/components/schemas/Id',
            description: 'The item that sold out, or of which most is left.',
          }
        waiting: { type: integer, description: 'For `item-sold-out`, the queue entries that got nothing.' }
        afterMs: { type: integer, description: From the opening until it sold out. Absent in a raffle. }
    SaleTotals:
      type: object
      required: [items]
      properties:
        items:
          type: array
          items:
            type: object
            description: The units are the sums of the result's items.
            required: [saleId, sold, kept, isCounting]
            properties:
              saleId: { $ref: 'common.yaml#/components/schemas/Id' }
              units: { type: integer }
              sold: { type: integer }
              held: { type: integer }
              left: { type: integer }
              writtenOff: { type: integer }
              passedOn: { type: integer }
              kept:
                oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }]
                description: As in the result. Null until the first count has ended.
              isCounting:
                {
                  type: boolean,
                  description: '`kept` is missing or over a minute old, and a count is under way. Ask again.',
                }

openapi: 3.1.0
info: { title: Events for shops, version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/events:
    get:
      operationId: listEvents
      x-forward: { to: fulfilment }
      summary: List events
      description: |-
        Returns events about the merchant's orders, sales and items from the last 30 days, in order. Pass each
        response's `after` to the next request. Without `after`, you get only the latest event number.

        Returns 404 `NOT_FOUND` if the number is unknown or the events after it were deleted. In that case, fetch the
        orders again. See `docs/build/own-shop.md`.
      x-roles: [merchant, operator]
      x-rights: [read-orders]
      parameters:
        - { $ref: '#/components/parameters/AfterEvent' }
        - { $ref: '#/components/parameters/EventFeed' }
        - { $ref: 'common.yaml#/components/parameters/OfMerchant' }
        - { $ref: 'common.yaml#/components/parameters/Limit' }
      responses:
        '200':
          description: The next events.
          content: { application/json: { schema: { $ref: '#/components/schemas/EventPage' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

components:
  parameters:
    AfterEvent:
      name: after
      in: query
      description: The number of the last event that you have.
      schema: { type: integer, minimum: 0, maximum: 9007199254740991 }
    EventFeed:
      name: feed
      in: query
      description: >-
        The feed that `after` refers to, by default `main`. `wins` has `order.won`, `order.payment-due`, `order.extended` and `order.ended-unpaid`. `losses` has `entry.waitlisted` and `entry.lost`. `reminders` has `reminder.due`, `reminder.sale-moved` and `reminder.sale-cancelled`.
      schema: { type: string, enum: [main, wins, losses, reminders] }

  schemas:
    OptInFeed: { type: string, enum: [wins, losses, reminders], description: The event's feed. Defaults to `main`. }
    Event:
      type: object
      required: [number, type, timestamp, data]
      properties:
        feed: { $ref: '#/components/schemas/OptInFeed' }
        number: { type: integer, minimum: 1, description: The merchant's gapless sequence number in this feed. }
        type:
          type: string
          description: One of the types in `docs/build/own-shop.md`. Ignore unknown types, because more may be added.
        timestamp: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        data:
          description: The current state of the order, sale, item, entry or reminder, which may have changed since the event. Null if the sale was purged or the buyer was erased.
          anyOf:
            - { $ref: 'staff-orders.yaml#/components/schemas/OrderDocument' }
            - { $ref: '#/components/schemas/EventSale' }
            - { $ref: '#/components/schemas/EventItem' }
            - { $ref: '#/components/schemas/EventEntry' }
            - { $ref: '#/components/schemas/EventReminder' }
            - { type: 'null' }
    EventSale:
      description: A sale without its items, of which there can be thousands.
      type: object
      required: [id, state, version, title, opensAt, closesAt]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        state: { $ref: 'common.yaml#/components/schemas/SaleState' }
        version: { type: integer }
        title: { type: string }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        mode: { $ref: 'sales.yaml#/components/schemas/SaleMode' }
        entriesCloseAt: { $ref: 'common.yaml#/components/schemas/Timestamp', description: Only in a raffle. }
        canSell: { $ref: 'sales.yaml#/components/schemas/CanSell' }
        waitlistUntil: { $ref: 'sales.yaml#/components/schemas/RunningWaitlistUntil' }
    EventItem:
      type: object
      required: [id, saleId, skuId, title, price, listPrice, until]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
        title: { type: string }
        price: { $ref: 'common.yaml#/components/schemas/Money' }
        listPrice: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }] }
        until: { $ref: 'common.yaml#/components/schemas/Timestamp', description: The closing time of the sale. }
    EventEntry:
      description: An entry in a queue or raffle.
      type: object
      required: [id, saleId, accountId]
      properties:
        id: { type: string, description: The same in all events about this buyer's entry in this sale. }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        accountId: { type: string, description: The buyer. }
    EventReminder:
      description: A reminder that the shop sends to its buyer.
      type: object
      required: [id, saleId, accountId, sale]
      properties:
        id: { type: string, description: The same in all events about this buyer in this sale. }
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        accountId: { type: string, description: The buyer. }
        sale: { $ref: '#/components/schemas/EventSale' }
    EventPage:
      type: object
      required: [items, after]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Event' } }
        after: { type: integer, minimum: 0, description: Pass this as `after` to get the next events. }

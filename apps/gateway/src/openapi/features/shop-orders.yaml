openapi: 3.1.0
info: { title: "Orders under a shop's own numbers", version: see package.json }
tags: [{ name: Admin }]

paths:
  /v1/admin/shop-orders/{orderNumber}:
    put:
      operationId: placeShopOrder
      summary: Place an order for your customer
      description: |-
        Reserves all of the items or none in a first-come sale, and returns the stored order. Take the payment in your
        own checkout, and then call `confirmShopOrder` before `payBy`, or else `releaseShopOrder`.

        The sale's audience, exclusions and limits apply to the customer, as do the block list and the rate limits. You
        get the refusals of `createReservation`, which hold no units and leave the number free. There is no entry token
        or challenge, so keep bots out of your own checkout.

        It is always safe to repeat this call, which then returns the same order.

        - `OUTCOME_UNKNOWN`: the order wasn't stored within five seconds. Repeat the call, or release the number if you
          give up. Do the same after a timeout.
        - `IDEMPOTENCY_KEY_REUSED`: the number belongs to an order with another customer, sale or cart.
        - `INVALID_TRANSITION`: the number was released, or its order has ended. A new order needs a new number.

        While the promotion service is down, a key that is in use keeps working for five minutes on all calls that take
        an order number.
      x-roles: [merchant]
      x-rights: [place-orders]
      parameters: [{ $ref: '#/components/parameters/ShopOrderNumber' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/ShopOrderInput' } } }
      responses:
        '200':
          description: The order. A new one is `ORDERED`, or already sold if it is free.
          headers:
            idempotency-replayed: { $ref: 'common.yaml#/components/headers/IdempotencyReplayed' }
          content: { application/json: { schema: { $ref: 'orders.yaml#/components/schemas/Order' } } }
        '403': { $ref: 'problems.yaml#/components/responses/BuyerForbidden' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleOrItemNotFound' }
        '409': { $ref: '#/components/responses/ShopOrderConflict' }
        '412': { $ref: 'problems.yaml#/components/responses/PriceChanged' }
        '422': { $ref: 'problems.yaml#/components/responses/IdempotencyKeyReused' }
        '425': { $ref: 'problems.yaml#/components/responses/SaleNotOpen' }
        '503': { $ref: 'problems.yaml#/components/responses/ReservationUnavailable' }
    get:
      operationId: getShopOrder
      summary: Get an order by your own number
      x-roles: [merchant]
      x-rights: [place-orders]
      parameters: [{ $ref: '#/components/parameters/ShopOrderNumber' }]
      responses:
        '200':
          description: The order, with its payments and refunds.
          content: { application/json: { schema: { $ref: 'staff-orders.yaml#/components/schemas/OrderDocument' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }

  /v1/admin/shop-orders/{orderNumber}/confirm:
    post:
      operationId: confirmShopOrder
      x-forward: { to: order, timeoutSeconds: 7 }
      summary: Confirm that your customer has paid
      description: |-
        A 200 means that the units are sold. Repeating the call changes nothing, and gives the same verdict even after a
        refund.

        Returns 409 `INVALID_TRANSITION` with the reason `order-not-sold` if the order expired, was released or was
        cancelled first. Refund the customer, and report it with `refundShopOrder` as usual. Returns 404 until
        `placeShopOrder` has stored the order.

        Winners of queues and raffles have no order number of yours, so confirm them with `reportMoney`.
      x-roles: [merchant]
      x-rights: [place-orders]
      parameters: [{ $ref: '#/components/parameters/ShopOrderNumber' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/ShopOrderConfirmation' } } }
      responses:
        '200':
          description: The order.
          content: { application/json: { schema: { $ref: 'orders.yaml#/components/schemas/Order' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/shop-orders/{orderNumber}/release:
    post:
      operationId: releaseShopOrder
      x-forward: { to: order }
      summary: Release an order that won't be paid
      description: |-
        Puts the units of an unconfirmed or free order back on sale. It also succeeds if the order has already ended, or
        doesn't exist yet, in which case `placeShopOrder` fails for this number during the next 30 days. The release
        counts towards the customer's `limits.unpaidReservations`.

        Returns 409 `INVALID_TRANSITION` if the order is confirmed. Use `refundShopOrder` then.
      x-roles: [merchant]
      x-rights: [place-orders]
      parameters: [{ $ref: '#/components/parameters/ShopOrderNumber' }]
      responses:
        '200':
          description: The number holds no units.
          content: { application/json: { schema: { $ref: '#/components/schemas/ReleasedShopOrder' } } }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

  /v1/admin/shop-orders/{orderNumber}/refund:
    post:
      operationId: refundShopOrder
      x-forward: { to: order, timeoutSeconds: 7 }
      summary: Report a full or partial refund
      description: |-
        Works like `reportMoney` with `refunded`. Without `paid` or `items`, it reports a refund of all that is left.
        Send `units: "sell"` to put the refunded units back on sale. A report that overtakes `confirmShopOrder` is booked
        when that call arrives.

        For a free order, only the units are booked. Returns 409 `INVALID_TRANSITION` if the order was paid through Floodgate.
      x-roles: [merchant]
      x-rights: [place-orders]
      parameters: [{ $ref: '#/components/parameters/ShopOrderNumber' }]
      requestBody:
        required: true
        x-max-bytes: 65536
        content: { application/json: { schema: { $ref: '#/components/schemas/ShopOrderRefund' } } }
      responses:
        '200':
          description: The order and its money.
          content: { application/json: { schema: { $ref: 'staff-orders.yaml#/components/schemas/ReportedMoney' } } }
        '404': { $ref: 'problems.yaml#/components/responses/NotFound' }
        '409': { $ref: 'problems.yaml#/components/responses/InvalidTransition' }

components:
  parameters:
    ShopOrderNumber:
      name: orderNumber
      in: path
      required: true
      description: Your own order number, of up to 64 printable ASCII characters without spaces. It is case-sensitive, and unique across your sales.
      schema: { type: string, minLength: 1, maxLength: 64, pattern: '^[!-~]+$' }

  responses:
    ShopOrderConflict:
      description: Too few units are left, a limit is reached, the sale is paused or has ended, or the order has ended.
      x-codes: [SOLD_OUT, LIMIT_REACHED, SALE_PAUSED, SALE_ENDED, INVALID_TRANSITION]
      content:
        application/problem+json:
          schema:
            oneOf:
              - { $ref: 'problems.yaml#/components/schemas/SoldOutProblem' }
              - { $ref: 'problems.yaml#/components/schemas/LimitReachedProblem' }
              - { $ref: 'problems.yaml#/components/schemas/SaleClosedProblem' }
              - { $ref: 'problems.yaml#/components/schemas/InvalidTransitionProblem' }

  schemas:
    ShopOrderInput:
      type: object
      required: [saleId, customer, items]
      properties:
        saleId: { $ref: 'common.yaml#/components/schemas/Id' }
        customer: { $ref: '#/components/schemas/ShopCustomer' }
        items:
          type: array
          minItems: 1
          maxItems: 20
          description: Lines with the same SKU are added up, to at most 100 units.
          items:
            type: object
            required: [skuId, quantity]
            properties:
              skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
              quantity: { type: integer, minimum: 1, maximum: 100 }
            additionalProperties: false
        maxTotal: { $ref: 'common.yaml#/components/schemas/MaxTotal' }
      additionalProperties: false
    ShopCustomer:
      type: object
      required: [id, ip]
      properties:
        id:
          type: string
          minLength: 1
          maxLength: 255
          pattern: '^[ -~]+$'
          description: Your ID for the customer, in printable ASCII. If you also sign tokens for your customers, use their `sub`.
        ip:
          type: string
          maxLength: 64
          x-text: ip
          description: The IPv4 or IPv6 address from which the customer reached your shop. It is used for limits, and stored only as a hash.
      additionalProperties: false
    ShopOrderConfirmation:
      type: object
      properties:
        paid:
          $ref: 'common.yaml#/components/schemas/MoneyInput'
          description: What the customer paid, in its real currency. Defaults to the order's `amount`.
      additionalProperties: false
    ReleasedShopOrder:
      type: object
      required: [orderNumber, state]
      properties:
        orderNumber: { type: string }
        state: { type: string, const: RELEASED }
    ShopOrderRefund:
      type: object
      properties:
        refundId:
          type: string
          minLength: 1
          maxLength: 200
          description: Your own ID for this refund, which needs `paid` or `items`, or the ID of a refund that you were asked to make. Without an ID, identical reports count as one refund.
        paid:
          $ref: 'common.yaml#/components/schemas/MoneyInput'
          description: The amount of this refund. Defaults to what the customer paid for `items`, or else to all that is left.
        items:
          type: array
          minItems: 1
          maxItems: 100
          description: The units that the customer no longer gets. Units that aren't in the order are skipped.
          items:
            type: object
            required: [skuId, quantity]
            properties:
              skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
              quantity: { type: integer, minimum: 1, maximum: 1000000 }
            additionalProperties: false
        units:
          type: string
          enum: [sell, missing]
          description: What happens to `items`, or without them to all of the order's units. `sell` puts them back on sale. Otherwise, they are written off.
      additionalProperties: false

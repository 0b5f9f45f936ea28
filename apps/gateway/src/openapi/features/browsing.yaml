openapi: 3.1.0
info: { title: Browsing sales, version: see package.json }
tags: [{ name: Buyer }]

paths:
  /v1/time:
    get:
      operationId: getTime
      summary: Get the server time, which decides when sales open
      security: []
      x-roles: []
      responses:
        '200':
          description: The current time.
          content: { application/json: { schema: { $ref: '#/components/schemas/Time' } } }

  /v1/login:
    get:
      operationId: getLogin
      summary: Find out how buyers log in
      description: See `docs/build/storefront.md#login`.
      security: []
      x-roles: []
      parameters: [{ $ref: 'common.yaml#/components/parameters/IfNoneMatch' }]
      responses:
        '200':
          description: The available login methods.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/LoginOffer' } } }
        '304':
          description: Unchanged since the given ETag.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }

  /v1/sales:
    get:
      operationId: listSales
      summary: List sales
      description: |-
        Returns upcoming sales, open sales and those that ended in the last day, ordered by opening time and without
        their items. Sales that were cancelled before opening are left out, and `q` finds at most 1,000. A sale with an
        audience appears only if you send a member's token, and that response isn't cacheable.
      security: [{}, { bearer: [] }]
      x-roles: []
      parameters:
        - { $ref: '#/components/parameters/PublicMerchantIdFilter' }
        - { $ref: '#/components/parameters/ActivityIdFilter' }
        - { $ref: '#/components/parameters/SearchWords' }
        - { $ref: 'common.yaml#/components/parameters/Limit' }
        - { $ref: 'common.yaml#/components/parameters/Cursor' }
        - { $ref: 'common.yaml#/components/parameters/IfNoneMatch' }
      responses:
        '200':
          description: A page of sales. It may be cached.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/PublicSalePage' } } }
        '304':
          description: Unchanged since the given ETag.
          x-open: true
          headers: { ETag: { $ref: 'common.yaml#/components/headers/WeakETag' } }
        '401': { $ref: 'problems.yaml#/components/responses/Unauthenticated' }

  /v1/sales/{saleId}:
    get:
      operationId: getSale
      summary: Get a sale with its remaining stock
      description: |-
        The remaining units are up to a second old, and cacheable for another second. To keep a page up to date, use
        `getSaleDescription` and poll `getSaleStock` instead, which is much smaller.
      security: []
      x-roles: []
      parameters: [{ $ref: 'common.yaml#/components/parameters/SaleId' }, { $ref: '#/components/parameters/ItemIds' }]
      responses:
        '200':
          description: The sale.
          headers:
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content:
            application/json:
              schema: { $ref: '#/components/schemas/PublicSale' }
              examples: { open: { $ref: '#/components/examples/PublicSale' } }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/sales/{saleId}/description:
    get:
      operationId: getSaleDescription
      summary: Get a sale's items, prices and terms
      description: |-
        Returns the parts of a sale that rarely change. Cacheable for a minute, after which a cache may serve a stale
        copy while it revalidates. Compare `revision` with the stock's to detect that.
      security: []
      x-roles: []
      parameters:
        - { $ref: 'common.yaml#/components/parameters/SaleId' }
        - { $ref: '#/components/parameters/Revision' }
        - { $ref: 'common.yaml#/components/parameters/IfNoneMatch' }
      responses:
        '200':
          description: The description.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleDescription' } } }
        '304':
          description: Unchanged since the given ETag.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/sales/{saleId}/stock:
    get:
      operationId: getSaleStock
      summary: Get a sale's state, stock and queue progress
      description: Poll this to keep a page up to date, waiting at least `lookAgainMs` between requests. The values are up to a second old, and cacheable for another second.
      security: []
      x-roles: []
      parameters:
        - { $ref: 'common.yaml#/components/parameters/SaleId' }
        - { $ref: '#/components/parameters/ItemIds' }
        - { $ref: 'common.yaml#/components/parameters/IfNoneMatch' }
      responses:
        '200':
          description: State and remaining units.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/SaleStock' } } }
        '304':
          description: Unchanged since the given ETag.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
        '404': { $ref: 'problems.yaml#/components/responses/SaleNotFound' }

  /v1/activities/{id}:
    get:
      operationId: getChannel
      summary: Get an activity's current and next sessions
      description: |-
        Returns everything that a home page widget needs in one request. Cacheable for a second, except in the last
        three seconds before a session opens or closes. An unknown activity looks like one without public sessions.
        Sessions with an audience appear only if you send a member's token, and that response isn't cacheable.
      security: [{}, { bearer: [] }]
      x-roles: []
      parameters:
        - { $ref: 'activities.yaml#/components/parameters/ActivityId' }
        - { $ref: '#/components/parameters/ProductsPerSession' }
        - { $ref: '#/components/parameters/NextSessions' }
        - { $ref: 'common.yaml#/components/parameters/IfNoneMatch' }
      responses:
        '200':
          description: The sessions, with their first products.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/ActivityChannel' } } }
        '304':
          description: Unchanged since the given ETag.
          x-open: true
          headers: { ETag: { $ref: 'common.yaml#/components/headers/WeakETag' } }
        '401': { $ref: 'problems.yaml#/components/responses/Unauthenticated' }

  /v1/prices:
    get:
      operationId: getPrices
      summary: Get current sale prices by SKU
      description: Use this to show current and upcoming sale prices on your shop's product pages. Raffles and sales with an audience are ignored. Cacheable for a second, except just before one of the sales opens or closes.
      security: []
      x-roles: []
      parameters:
        - { $ref: '#/components/parameters/PricesOf' }
        - { $ref: '#/components/parameters/SkuIds' }
        - { $ref: 'common.yaml#/components/parameters/IfNoneMatch' }
      responses:
        '200':
          description: The prices, in request order.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }
            Cache-Control: { $ref: 'common.yaml#/components/headers/CacheControl' }
          content: { application/json: { schema: { $ref: '#/components/schemas/PriceList' } } }
        '304':
          description: Unchanged since the given ETag.
          headers:
            ETag: { $ref: 'common.yaml#/components/headers/WeakETag' }

components:
  parameters:
    Revision:
      name: revision
      in: query
      schema: { type: string, maxLength: 64 }
      description: The stock's `revision`. Send it when your description is out of date, to bypass cached copies.
    ItemIds:
      name: itemIds
      in: query
      description: Only these items, comma-separated.
      style: form
      explode: false
      schema: { type: array, maxItems: 5000, items: { $ref: 'common.yaml#/components/schemas/Id' } }
    ActivityIdFilter:
      name: activityId
      in: query
      description: Only the sessions of this activity.
      schema: { $ref: 'common.yaml#/components/schemas/Id' }
    ProductsPerSession:
      name: products
      in: query
      description: How many products to return per session.
      schema: { type: integer, minimum: 0, maximum: 12, default: 4 }
    NextSessions:
      name: next
      in: query
      description: How many upcoming sessions to return.
      schema: { type: integer, minimum: 0, maximum: 10, default: 3 }
    PublicMerchantIdFilter:
      name: merchantId
      in: query
      description: Only sales of this merchant.
      schema: { $ref: '#/components/schemas/PublicMerchantId' }
    PricesOf:
      name: merchantId
      in: query
      required: true
      description: The merchant who sells the products.
      schema: { $ref: '#/components/schemas/PublicMerchantId' }
    SkuIds:
      name: skuIds
      in: query
      required: true
      description: A comma-separated list. If a SKU contains a comma, repeat the parameter once per SKU instead.
      style: form
      explode: false
      schema: { type: array, minItems: 1, maxItems: 100, items: { $ref: 'common.yaml#/components/schemas/Sku' } }
    SearchWords:
      name: q
      in: query
      description: Only sales whose text or SKUs contain all of these words, whole or as prefixes. Accents, case and word order are ignored.
      schema: { type: string, minLength: 1, maxLength: 200 }

  schemas:
    PublicMerchantId:
      type: string
      minLength: 1
      maxLength: 255
      pattern: '^[ -~]+$'
      description: The ID by which buyers know a merchant. This is the merchant's own ID, unless that contains an `@`. Then it is a random, permanent ID such as `shop-3f9c2a71d04be865`, and filtering by the address returns 400.
    Time: { type: object, required: [now], properties: { now: { $ref: 'common.yaml#/components/schemas/Timestamp' } } }
    PublicSaleSummary:
      type: object
      required: [id, title, state, mode, opensAt, closesAt, paymentWindowSeconds, limits, challenge]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        activityId:
          { $ref: 'common.yaml#/components/schemas/Id', description: Present if the sale is a session of an activity. }
        activityTitle: { type: string }
        linkedSaleId:
          $ref: 'common.yaml#/components/schemas/Id'
          description: The session that the activity's link opens, as in `getChannel`.
        oneSessionPerBuyer: { $ref: 'activities.yaml#/components/schemas/OneSessionPerBuyer' }
        state: { $ref: 'common.yaml#/components/schemas/SaleState' }
        endedAt:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
          description: When the sale ended, which may be before `closesAt`. Null until then.
        merchantId: { $ref: '#/components/schemas/PublicMerchantId' }
        shop: { $ref: 'shop.yaml#/components/schemas/Shop' }
        imageUrl: { type: [string, 'null'], description: The first picture of the sale or its items. }
        itemCount: { type: integer }
        productCount:
          {
            type: integer,
            description: 'The number of products, counting all variants of a product as one. Absent if it equals `itemCount`.',
          }
        priceFrom: { $ref: 'common.yaml#/components/schemas/Money', description: The lowest price. }
        inclTax: { type: boolean, description: True if every item's price includes tax at a rate above 0. }
        soldOut:
          {
            type: boolean,
            description: 'Whether no units are currently available. In a raffle, winners hold all of them.',
          }
        mayReturn:
          { type: boolean, description: Whether unpaid orders can expire in time for their units to be sold again. }
        nextUnitsAt: { $ref: 'common.yaml#/components/schemas/NextUnitsAt' }
        mode: { $ref: 'sales.yaml#/components/schemas/SaleMode' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        entriesCloseAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: When entries close. Raffles only.
        paymentWindowSeconds: { $ref: 'sales.yaml#/components/schemas/PaymentWindowSeconds' }
        winnersWindowSeconds: { $ref: 'sales.yaml#/components/schemas/WinnersWindowSeconds' }
        waitlistEndsAt: { $ref: 'sales.yaml#/components/schemas/WaitlistEndsAt' }
        onePerHousehold: { $ref: 'sales.yaml#/components/schemas/OnePerHousehold' }
        firstCome: { $ref: 'sales.yaml#/components/schemas/FirstCome' }
        limits: { $ref: 'sales.yaml#/components/schemas/Limits' }
        challenge: { $ref: 'sales.yaml#/components/schemas/ChallengeKind' }
        returns: { $ref: 'sales.yaml#/components/schemas/Returns' }
        recipient: { $ref: 'sales.yaml#/components/schemas/RecipientKind' }
        payment: { $ref: 'sales.yaml#/components/schemas/SalePayment' }
        collectBy:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: The pickup deadline. Only with `at-pickup`.
    PublicSalePage:
      type: object
      required: [items, nextCursor]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/PublicSaleSummary' } }
        nextCursor: { $ref: 'common.yaml#/components/schemas/NextCursor' }
        nextOpening:
          oneOf: [{ $ref: '#/components/schemas/PublicSaleSummary' }, { type: 'null' }]
          description: The next sale to open, even if it isn't on this page.
    PublicSale:
      type: object
      required: [id, title, state, mode, opensAt, closesAt, paymentWindowSeconds, limits, challenge, items, asOf]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        activityId:
          { $ref: 'common.yaml#/components/schemas/Id', description: Present if the sale is a session of an activity. }
        activityTitle: { type: string }
        oneSessionPerBuyer: { $ref: 'activities.yaml#/components/schemas/OneSessionPerBuyer' }
        description: { type: string }
        imageUrls: { type: array, items: { type: string } }
        leftoversFrom: { $ref: 'activities.yaml#/components/schemas/LeftoversFrom' }
        sizeGuideUrl: { type: string }
        shop: { $ref: 'shop.yaml#/components/schemas/Shop' }
        state: { $ref: 'common.yaml#/components/schemas/SaleState' }
        endedAt:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
          description: When the sale ended, which may be before `closesAt`. Null until then.
        mode: { $ref: 'sales.yaml#/components/schemas/SaleMode' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        entriesCloseAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: When entries close. Raffles only.
        paymentWindowSeconds: { $ref: 'sales.yaml#/components/schemas/PaymentWindowSeconds' }
        winnersWindowSeconds: { $ref: 'sales.yaml#/components/schemas/WinnersWindowSeconds' }
        waitlistEndsAt: { $ref: 'sales.yaml#/components/schemas/WaitlistEndsAt' }
        onePerHousehold: { $ref: 'sales.yaml#/components/schemas/OnePerHousehold' }
        firstCome: { $ref: 'sales.yaml#/components/schemas/FirstCome' }
        limits: { $ref: 'sales.yaml#/components/schemas/Limits' }
        challenge: { $ref: 'sales.yaml#/components/schemas/ChallengeKind' }
        returns: { $ref: 'sales.yaml#/components/schemas/Returns' }
        recipient: { $ref: 'sales.yaml#/components/schemas/RecipientKind' }
        shipping: { $ref: 'shipping.yaml#/components/schemas/Shipping' }
        acceptsCodes: { type: boolean, description: 'True if a presale code lets buyers in. Otherwise absent.' }
        payment: { $ref: 'sales.yaml#/components/schemas/SalePayment' }
        collectBy:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: The pickup deadline. Only with `at-pickup`.
        items: { type: array, items: { $ref: '#/components/schemas/PublicSaleItem' } }
        asOf:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: When `remaining` was counted, at most a second before the gateway sent it.
    SaleDescription:
      type: object
      required: [id, title, merchantId, mode, opensAt, closesAt, paymentWindowSeconds, limits, challenge, items]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        activityId:
          { $ref: 'common.yaml#/components/schemas/Id', description: Present if the sale is a session of an activity. }
        activityTitle: { type: string }
        oneSessionPerBuyer: { $ref: 'activities.yaml#/components/schemas/OneSessionPerBuyer' }
        description: { type: string }
        imageUrls: { type: array, items: { type: string } }
        leftoversFrom: { $ref: 'activities.yaml#/components/schemas/LeftoversFrom' }
        sizeGuideUrl: { type: string }
        shop: { $ref: 'shop.yaml#/components/schemas/Shop' }
        merchantId: { $ref: '#/components/schemas/PublicMerchantId' }
        mode: { $ref: 'sales.yaml#/components/schemas/SaleMode' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        entriesCloseAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: When entries close. Raffles only.
        paymentWindowSeconds: { $ref: 'sales.yaml#/components/schemas/PaymentWindowSeconds' }
        winnersWindowSeconds: { $ref: 'sales.yaml#/components/schemas/WinnersWindowSeconds' }
        waitlistEndsAt: { $ref: 'sales.yaml#/components/schemas/WaitlistEndsAt' }
        onePerHousehold: { $ref: 'sales.yaml#/components/schemas/OnePerHousehold' }
        firstCome: { $ref: 'sales.yaml#/components/schemas/FirstCome' }
        limits: { $ref: 'sales.yaml#/components/schemas/Limits' }
        challenge: { $ref: 'sales.yaml#/components/schemas/ChallengeKind' }
        revision:
          { type: string, description: Changes whenever the description does. `getSaleStock` returns the latest value. }
        returns: { $ref: 'sales.yaml#/components/schemas/Returns' }
        recipient: { $ref: 'sales.yaml#/components/schemas/RecipientKind' }
        shipping: { $ref: 'shipping.yaml#/components/schemas/Shipping' }
        acceptsCodes: { type: boolean, description: 'True if a presale code lets buyers in. Otherwise absent.' }
        payment: { $ref: 'sales.yaml#/components/schemas/SalePayment' }
        collectBy:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: The pickup deadline. Only with `at-pickup`.
        items: { type: array, items: { $ref: '#/components/schemas/DescribedItem' } }
    ItemOption:
      type: object
      description: An attribute that distinguishes a product's variants, such as size.
      required: [name, value]
      properties:
        name: { type: string, examples: [Size] }
        value: { type: string, examples: ['42'] }
    DescribedItem:
      type: object
      required: [id, skuId, title, imageUrl, kind, price, listPrice, quota, perAccount]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
        title: { type: string }
        description: { type: string }
        imageUrl: { type: [string, 'null'] }
        moreImageUrls: { type: array, items: { type: string }, description: Pictures in addition to `imageUrl`. }
        deliveryNote: { type: string, description: How and when the item is delivered. }
        product: { type: string, description: The product's name. Items that share it are variants of one product. }
        options: { type: array, items: { $ref: '#/components/schemas/ItemOption' } }
        kind: { $ref: 'sales.yaml#/components/schemas/ItemKind' }
        price: { $ref: 'common.yaml#/components/schemas/Money' }
        listPrice: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }] }
        taxRate:
          {
            type: number,
            description: The tax percentage included in the price. Absent if the sale doesn't specify one.,
          }
        quota: { type: integer }
        perAccount: { type: [integer, 'null'] }
        productLimit: { type: integer, description: The per-person limit across all variants of the product. }
        extra: { type: boolean, description: 'Present if the item is an extra, which never uses up a rank by itself.' }
    SaleStock:
      type: object
      required: [id, state, items]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        state: { $ref: 'common.yaml#/components/schemas/SaleState' }
        endedAt:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
          description: When the sale ended, which may be before `closesAt`. Null until then.
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        entriesCloseAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: When entries close. Raffles only.
        drawAt:
          $ref: 'common.yaml#/components/schemas/Timestamp'
          description: Buyers who join the queue by then get a random position. Absent after the opening, and for a raffle.
        queue: { $ref: 'queue.yaml#/components/schemas/QueueProgress' }
        lookAgainMs:
          type: integer
          minimum: 0
          description: How long to wait before polling again. It grows with the crowd, up to 30 seconds. Add up to 50% random jitter.
        revision:
          type: string
          description: If this differs from your description's `revision`, pass it to `getSaleDescription` to get the update.
        items:
          type: array
          items:
            type: object
            required: [id, remaining, unpaid]
            properties:
              id: { $ref: 'common.yaml#/components/schemas/Id' }
              remaining: { type: integer, minimum: 0, description: Units that can be reserved now. }
              unpaid:
                {
                  type: integer,
                  minimum: 0,
                  description: 'Units held by unpaid orders, which may become available again.',
                }
              dueAfterClose: { $ref: '#/components/schemas/DueAfterClose' }
              nextUnitsAt: { $ref: 'common.yaml#/components/schemas/NextUnitsAt' }
              pulled: { $ref: 'pulling.yaml#/components/schemas/Pulled' }
    PublicSaleItem:
      type: object
      required: [id, skuId, title, imageUrl, kind, price, listPrice, quota, perAccount, remaining, soldOut]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
        title: { type: string }
        description: { type: string }
        imageUrl: { type: [string, 'null'] }
        moreImageUrls: { type: array, items: { type: string }, description: Pictures in addition to `imageUrl`. }
        deliveryNote: { type: string, description: How and when the item is delivered. }
        product: { type: string, description: The product's name. Items that share it are variants of one product. }
        options: { type: array, items: { $ref: '#/components/schemas/ItemOption' } }
        kind: { $ref: 'sales.yaml#/components/schemas/ItemKind' }
        price: { $ref: 'common.yaml#/components/schemas/Money' }
        listPrice: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }] }
        taxRate:
          {
            type: number,
            description: The tax percentage included in the price. Absent if the sale doesn't specify one.,
          }
        quota: { type: integer }
        perAccount: { type: [integer, 'null'] }
        productLimit: { type: integer, description: The per-person limit across all variants of the product. }
        extra: { type: boolean, description: 'Present if the item is an extra, which never uses up a rank by itself.' }
        remaining: { type: integer, minimum: 0, description: Units that can be reserved now. }
        soldOut:
          {
            type: boolean,
            description: '`remaining` is 0, except before the opening of a session with `leftoversFrom`.',
          }
        unpaid:
          { type: integer, minimum: 0, description: 'Units held by unpaid orders, which may become available again.' }
        dueAfterClose: { $ref: '#/components/schemas/DueAfterClose' }
        nextUnitsAt: { $ref: 'common.yaml#/components/schemas/NextUnitsAt' }
        pulled: { $ref: 'pulling.yaml#/components/schemas/Pulled' }
    DueAfterClose:
      type: boolean
      description: Present if none of the `unpaid` units can expire before the sale and its waitlist end. Only a cancellation can bring them back, so don't tell buyers to wait for them.
    Price:
      type: object
      required: [skuId, offer, soldOut, next]
      properties:
        skuId: { type: string, description: As in the request. }
        offer:
          description: Null if the product isn't currently on sale, so your regular price applies.
          oneOf:
            - type: object
              required: [saleId, itemId, price, listPrice, until]
              properties:
                saleId: { $ref: 'common.yaml#/components/schemas/Id' }
                itemId: { $ref: 'common.yaml#/components/schemas/Id' }
                price: { $ref: 'common.yaml#/components/schemas/Money' }
                listPrice: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }] }
                until: { $ref: 'common.yaml#/components/schemas/Timestamp', description: The closing time of the sale. }
            - { type: 'null' }
        soldOut:
          type: boolean
          description: True if the product is in an open sale, but no open sale has units of it or is about to get more.
        next:
          description: The product's next sale to open. Null if none is approved.
          oneOf:
            - type: object
              required: [saleId, itemId, price, listPrice, opensAt]
              properties:
                saleId: { $ref: 'common.yaml#/components/schemas/Id' }
                itemId: { $ref: 'common.yaml#/components/schemas/Id' }
                price: { $ref: 'common.yaml#/components/schemas/Money' }
                listPrice: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }] }
                opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
            - { type: 'null' }
    ActivityChannel:
      type: object
      required: [id, title, linkedSaleId, current, next, changesAt]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title:
          { type: [string, 'null'], description: 'Null if no session is upcoming, open, or ended in the last day.' }
        linkedSaleId:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Id' }, { type: 'null' }]
          description: The session that the activity's link opens. That is the current one, or else the next, or else the last.
        current:
          oneOf: [{ $ref: '#/components/schemas/ChannelSession' }, { type: 'null' }]
          description: The session that is open or paused. If several are, the earliest one that has stock is preferred.
        next:
          type: array
          items: { $ref: '#/components/schemas/ChannelSession' }
          description: Upcoming sessions, ordered by opening time.
        changesAt:
          oneOf: [{ $ref: 'common.yaml#/components/schemas/Timestamp' }, { type: 'null' }]
          description: When a session next opens or closes. Request the channel again then.
    ChannelSession:
      type: object
      required: [id, title, state, opensAt, closesAt, soldOut, percentSold, productCount, products]
      properties:
        id: { $ref: 'common.yaml#/components/schemas/Id' }
        title: { type: string }
        state: { $ref: 'common.yaml#/components/schemas/SaleState' }
        opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        closesAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
        soldOut: { type: boolean, description: False before the opening and while more units are coming. }
        percentSold: { $ref: '#/components/schemas/PercentSold' }
        productCount: { type: integer, description: All variants of a product count as one. Extras are left out. }
        products:
          type: array
          items: { $ref: '#/components/schemas/ChannelProduct' }
          description: The first products, in the merchant's order.
    ChannelProduct:
      type: object
      description: A product with variants has the IDs and prices of its cheapest variant that isn't sold out.
      required: [itemId, skuId, title, imageUrl, price, listPrice, soldOut, percentSold]
      properties:
        itemId: { $ref: 'common.yaml#/components/schemas/Id' }
        skuId: { $ref: 'common.yaml#/components/schemas/Sku' }
        title: { type: string }
        imageUrl: { type: [string, 'null'], description: May be relative to the gateway's URL. }
        price: { $ref: 'common.yaml#/components/schemas/Money' }
        listPrice: { oneOf: [{ $ref: 'common.yaml#/components/schemas/Money' }, { type: 'null' }] }
        soldOut: { type: boolean }
        percentSold: { $ref: '#/components/schemas/PercentSold' }
    PercentSold:
      type: [integer, 'null']
      minimum: 0
      maximum: 100
      description: The share of units that are sold or reserved, rounded down. Null if the shop hides stock counts, or the stock is currently unknown.
    PriceList:
      type: object
      required: [items]
      properties: { items: { type: array, items: { $ref: '#/components/schemas/Price' } } }
    LoginOffer:
      type: object
      required: [kind]
      properties:
        kind:
          type: string
          enum: [openid-connect, name, none]
          description: With `openid-connect`, use the authorization code flow with PKCE at `issuer`. With `name`, call `loginDeveloper` (development only). With `none`, your shop issues the tokens.
        mail: { type: boolean, description: 'True if buyers can also log in by email, using `requestLoginCode`.' }
        staffMail:
          {
            type: boolean,
            description: 'True if people on the staff list can log in by email, using `requestStaffLoginCode`.',
          }
        issuer: { type: string, format: uri }
        clientId: { type: string }
        scope: { type: string }
        audience:
          type: string
          description: Send the provider's access token if its `aud` includes this or `clientId`, and otherwise the ID token.

  examples:
    PublicSale:
      summary: Open, one item sold out
      value:
        id: 5Fq
        title: Winter lights, one hour
        state: OPEN
        mode: race
        opensAt: '2026-11-27T10:00:00.000Z'
        closesAt: '2026-11-27T11:00:00.000Z'
        paymentWindowSeconds: 600
        limits: { perAccount: 2, attemptsPerMinute: 30 }
        challenge: none
        items:
          - id: 5Fq-1
            skuId: '21730'
            title: Glass star T-light holder
            imageUrl: /images/21730.webp
            kind: goods
            price: { amount: 199, currency: GBP }
            listPrice: { amount: 425, currency: GBP }
            quota: 500
            perAccount: 1
            remaining: 0
            soldOut: true
          - id: 5Fq-2
            skuId: GIFT-10
            title: Ten pound gift code
            kind: voucher
            price: { amount: 700, currency: GBP }
            quota: 50
            imageUrl: null
            listPrice: null
            perAccount: null
            remaining: 12
            soldOut: false
        asOf: '2026-11-27T10:00:02.400Z'

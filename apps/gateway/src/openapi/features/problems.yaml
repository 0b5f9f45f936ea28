openapi: 3.1.0
info: { title: Refusals, version: see package.json }

components:
  responses:
    InvalidRequest:
      description: The request is malformed or has unknown fields.
      x-codes: [INVALID_REQUEST]
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/InvalidRequestProblem' }
          examples: { faults: { $ref: '#/components/examples/InvalidRequestProblem' } }
    Unauthenticated:
      description: The token or API key is missing, invalid, expired or revoked.
      x-codes: [UNAUTHENTICATED]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [UNAUTHENTICATED] } } }
    BadSignature:
      description: The signature is missing, wrong or more than five minutes old.
      x-codes: [BAD_SIGNATURE]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [BAD_SIGNATURE] } } }
    Forbidden:
      description: The caller lacks the required role or right, or is trying to approve their own sale.
      x-codes: [FORBIDDEN]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - type: object
                properties:
                  code: { type: string, enum: [FORBIDDEN] }
                  rights:
                    type: array
                    items: { $ref: 'api-keys.yaml#/components/schemas/KeyRight' }
                    description: The API key needs one of these rights. Empty if the operation isn't available to keys.
    EntryForbidden:
      description: The caller lacks the role, or the required solution is missing or wrong.
      x-codes: [FORBIDDEN, CHALLENGE_FAILED]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [FORBIDDEN, CHALLENGE_FAILED] } } }
    ReservationForbidden:
      description: The caller lacks the role, is blocked or isn't in the audience, the entry token is invalid, or the sale is a raffle and can't be reserved from.
      x-codes: [FORBIDDEN, ENTRY_TOKEN_INVALID, BUYER_BLOCKED, NOT_ELIGIBLE]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - type: object
                properties:
                  code: { type: string, enum: [FORBIDDEN, ENTRY_TOKEN_INVALID, BUYER_BLOCKED, NOT_ELIGIBLE] }
    NotFound:
      description: It does not exist, or the caller can't see it.
      x-codes: [NOT_FOUND]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [NOT_FOUND] } } }
    SaleNotFound:
      description: The sale doesn't exist or hasn't been approved.
      x-codes: [SALE_NOT_FOUND]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [SALE_NOT_FOUND] } } }
    SaleOrItemNotFound:
      description: The sale or item doesn't exist, or the sale hasn't been approved.
      x-codes: [SALE_NOT_FOUND, ITEM_NOT_FOUND]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [SALE_NOT_FOUND, ITEM_NOT_FOUND] } } }
    MethodNotAllowed:
      description: The path does not support this method.
      x-codes: [METHOD_NOT_ALLOWED]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [METHOD_NOT_ALLOWED] } } }
    ReservationConflict:
      description: Too few units are left, a limit is reached, or the sale is paused or has ended.
      x-codes: [SOLD_OUT, LIMIT_REACHED, SALE_PAUSED, SALE_ENDED]
      content:
        application/problem+json:
          schema:
            oneOf:
              - { $ref: '#/components/schemas/SoldOutProblem' }
              - { $ref: '#/components/schemas/LimitReachedProblem' }
              - { $ref: '#/components/schemas/SaleClosedProblem' }
          examples: { soldOut: { $ref: '#/components/examples/SoldOutProblem' } }
    BuyerForbidden:
      description: The caller lacks the role, is blocked or isn't in the audience.
      x-codes: [FORBIDDEN, BUYER_BLOCKED, NOT_ELIGIBLE]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - type: object
                properties: { code: { type: string, enum: [FORBIDDEN, BUYER_BLOCKED, NOT_ELIGIBLE] } }
    SaleClosed:
      description: The sale is paused, has ended or was cancelled.
      x-codes: [SALE_PAUSED, SALE_ENDED]
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/SaleClosedProblem' } } }
    InvalidTransition:
      description: Not possible in the current state.
      x-codes: [INVALID_TRANSITION]
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/InvalidTransitionProblem' } } }
    PersonNeeded:
      description: The data is still needed. Nothing was erased from the orders.
      x-codes: [INVALID_TRANSITION]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - type: object
                required: [code, state]
                properties:
                  code: { type: string, const: INVALID_TRANSITION }
                  state:
                    type: string
                    enum: [sale-running, order-open, refund-under-way, dead-letter-waiting, settling]
                  orders: { $ref: '#/components/schemas/UnfinishedOrders' }
    SaleNeeded:
      description: The records are still needed, or the export does not have all of them. Nothing was deleted.
      x-codes: [INVALID_TRANSITION]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - type: object
                required: [code, state]
                properties:
                  code: { type: string, const: INVALID_TRANSITION }
                  state:
                    type: string
                    enum:
                      - in-redis
                      - order-open
                      - payment-open
                      - refund-under-way
                      - dead-letter-waiting
                      - codes-missing
                      - other-export
                  orders: { $ref: '#/components/schemas/UnfinishedOrders' }
    StockConflict:
      description: Not enough free units, or the sale has ended. Nothing changed.
      x-codes: [INSUFFICIENT_STOCK, INVALID_TRANSITION]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [INSUFFICIENT_STOCK, INVALID_TRANSITION] } } }
    PriceChanged:
      description: The order would cost more than `maxTotal`. Only for requests that have this field. Nothing changed.
      x-codes: [PRICE_CHANGED]
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/PriceChangedProblem' } } }
    PayloadTooLarge:
      description: The body is too large.
      x-codes: [PAYLOAD_TOO_LARGE]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [PAYLOAD_TOO_LARGE] } } }
    UnsupportedMediaType:
      description: The body has an unsupported type.
      x-codes: [UNSUPPORTED_MEDIA_TYPE]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [UNSUPPORTED_MEDIA_TYPE] } } }
    IdempotencyKeyReused:
      description: The idempotency key was used with another body.
      x-codes: [IDEMPOTENCY_KEY_REUSED]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [IDEMPOTENCY_KEY_REUSED] } } }
    SaleNotOpen:
      description: The server's clock hasn't reached the sale's `opensAt`.
      x-codes: [SALE_NOT_OPEN]
      content:
        application/problem+json:
          schema: { $ref: '#/components/schemas/SaleNotOpenProblem' }
          examples: { notOpen: { $ref: '#/components/examples/SaleNotOpenProblem' } }
    RateLimited:
      description: Too many requests.
      x-codes: [RATE_LIMITED]
      headers:
        Retry-After: { $ref: 'common.yaml#/components/headers/RetryAfter' }
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/RateLimitedProblem' } } }
    Internal:
      description: An internal error occurred.
      x-codes: [INTERNAL]
      content:
        application/problem+json:
          schema:
            allOf:
              - { $ref: '#/components/schemas/Problem' }
              - { type: object, properties: { code: { type: string, enum: [INTERNAL] } } }
    Unavailable:
      description: The platform is overloaded, or a required service is down.
      x-codes: [OVERLOADED, UNAVAILABLE]
      headers:
        Retry-After: { $ref: 'common.yaml#/components/headers/RetryAfter' }
      content: { application/problem+json: { schema: { $ref: '#/components/schemas/UnavailableProblem' } } }
    ReservationUnavailable:
      description: The platform is overloaded, a service is down or the sale isn't armed. No units are held, except possibly with `OUTCOME_UNKNOWN`.
      x-codes: [OVERLOADED, UNAVAILABLE, OUTCOME_UNKNOWN]
      headers:
        Retry-After: { $ref: 'common.yaml#/components/headers/RetryAfter' }
      content:
        application/problem+json:
          schema:
            oneOf:
              - { $ref: '#/components/schemas/UnavailableProblem' }
              - { $ref: '#/components/schemas/OutcomeUnknownProblem' }
          examples: { unknown: { $ref: '#/components/examples/OutcomeUnknownProblem' } }

  schemas:
    UnfinishedOrders:
      type: array
      items: { $ref: 'common.yaml#/components/schemas/Id' }
      description: 'With `order-open`: the first 100 paid orders that still owe goods, or have unused vouchers.'
    Code:
      type: string
      enum:
        - INVALID_REQUEST
        - UNAUTHENTICATED
        - BAD_SIGNATURE
        - FORBIDDEN
        - ENTRY_TOKEN_INVALID
        - CHALLENGE_FAILED
        - BUYER_BLOCKED
        - NOT_ELIGIBLE
        - NOT_FOUND
        - SALE_NOT_FOUND
        - ITEM_NOT_FOUND
        - METHOD_NOT_ALLOWED
        - SOLD_OUT
        - LIMIT_REACHED
        - SALE_PAUSED
        - SALE_ENDED
        - INSUFFICIENT_STOCK
        - INVALID_TRANSITION
        - PRICE_CHANGED
        - PAYLOAD_TOO_LARGE
        - UNSUPPORTED_MEDIA_TYPE
        - IDEMPOTENCY_KEY_REUSED
        - SALE_NOT_OPEN
        - RATE_LIMITED
        - INTERNAL
        - OVERLOADED
        - UNAVAILABLE
        - OUTCOME_UNKNOWN
    Problem:
      type: object
      required: [type, title, status, detail, code, requestId]
      properties:
        type: { type: string, pattern: '^urn:floodgate:problem:[A-Z_]+$', description: Ends with the code. }
        title: { type: string }
        status: { type: integer, minimum: 400, maximum: 599 }
        detail: { type: string }
        code: { $ref: '#/components/schemas/Code' }
        reason: { $ref: 'reasons.yaml#/components/schemas/ErrorReason' }
        params: { $ref: 'reasons.yaml#/components/schemas/ErrorParams' }
        requestId: { type: string }
      description: An RFC 9457 problem. Branch on `code` and `reason`, which are stable, and never on `detail`.
    InvalidRequestProblem:
      description: JSON must be UTF-8. If a body is not JSON, the error names line, column and cause.
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, errors]
          properties:
            code: { type: string, const: INVALID_REQUEST }
            errors:
              type: array
              minItems: 1
              description: The request's validation errors, up to 500.
              items:
                type: object
                required: [path, message]
                properties:
                  path: { type: string, examples: [/items/0/quantity, /headers/idempotency-key] }
                  message: { type: string }
                  reason: { $ref: 'reasons.yaml#/components/schemas/ErrorReason' }
                  params: { $ref: 'reasons.yaml#/components/schemas/ErrorParams' }
    InvalidTransitionProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, state]
          properties:
            code: { type: string, const: INVALID_TRANSITION }
            state:
              description: The current state.
              anyOf:
                - { $ref: 'common.yaml#/components/schemas/ReservationState' }
                - { $ref: 'common.yaml#/components/schemas/SaleState' }
    SoldOutProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, itemId, remaining, mayReturn]
          properties:
            code: { type: string, const: SOLD_OUT }
            itemId: { $ref: 'common.yaml#/components/schemas/Id' }
            remaining: { type: integer, minimum: 0, description: 'The units left, which are fewer than requested.' }
            mayReturn:
              type: boolean
              description: Whether there may be units later, because unpaid orders can expire before the sale ends, or the sale will release more.
            nextUnitsAt: { $ref: 'common.yaml#/components/schemas/NextUnitsAt' }
    PriceChangedProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, total, maxTotal]
          properties:
            code: { type: string, const: PRICE_CHANGED }
            total:
              $ref: 'common.yaml#/components/schemas/Money'
              description: What the order would cost. If the buyer accepts it, send it as `maxTotal`.
            maxTotal:
              $ref: 'common.yaml#/components/schemas/Money'
              description: As in the request.
    LimitReachedProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, limit, scope]
          properties:
            code: { type: string, const: LIMIT_REACHED }
            limit: { type: integer }
            scope: { type: string, enum: [item, sale, ip] }
            otherSession:
              type: boolean
              description: 'The buyer has bought in another session of the activity, and can buy in one only.'
            unpaidReservations:
              type: boolean
              description: '`limit` counts the reservations that the account has not paid in this sale, not units.'
            productLimit:
              type: boolean
              description: '`limit` counts all variants of a product together. `itemId` is one of them, and `scope` is `item`.'
            itemId: { $ref: 'common.yaml#/components/schemas/Id' }
    SaleClosedProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - { type: object, required: [code], properties: { code: { type: string, enum: [SALE_PAUSED, SALE_ENDED] } } }
      description: A cancelled sale counts as ended.
    SaleNotOpenProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, opensAt]
          properties:
            code: { type: string, const: SALE_NOT_OPEN }
            opensAt: { $ref: 'common.yaml#/components/schemas/Timestamp' }
    RateLimitedProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, scope, retryAfterMs]
          properties:
            code: { type: string, const: RATE_LIMITED }
            scope: { type: string, enum: [ip, account, sale] }
            retryAfterMs: { type: integer, minimum: 0 }
            counter:
              type: integer
              description: Only if buyers in the sale's queue come first. The highest rank that has won so far.
    UnavailableProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, retryAfterMs]
          properties:
            code: { type: string, enum: [OVERLOADED, UNAVAILABLE] }
            retryAfterMs: { type: integer, minimum: 0 }
    OutcomeUnknownProblem:
      allOf:
        - { $ref: '#/components/schemas/Problem' }
        - type: object
          required: [code, retryAfterMs, reservationId, statusUrl]
          properties:
            code: { type: string, const: OUTCOME_UNKNOWN }
            retryAfterMs: { type: integer, minimum: 0 }
            reservationId: { $ref: 'common.yaml#/components/schemas/Id' }
            statusUrl: { type: string, format: uri-reference }
      description: Units may be held. Retry with the same key to get the final result without reserving twice.

  examples:
    SoldOutProblem:
      summary: 'Refused: too few left'
      value:
        type: urn:floodgate:problem:SOLD_OUT
        title: Sold out
        status: 409
        detail: There are not enough units left for this quantity.
        code: SOLD_OUT
        requestId: req-7c1e09
        itemId: 5Fq-1
        remaining: 0
        mayReturn: true
    SaleNotOpenProblem:
      summary: 'Refused: too early'
      value:
        type: urn:floodgate:problem:SALE_NOT_OPEN
        title: Not open yet
        status: 425
        detail: The sale has not opened yet.
        code: SALE_NOT_OPEN
        requestId: req-7c1e09
        opensAt: '2026-11-27T10:00:00.000Z'
    OutcomeUnknownProblem:
      summary: Send the same key again
      value:
        type: urn:floodgate:problem:OUTCOME_UNKNOWN
        title: Outcome unknown
        status: 503
        detail: The reservation may have succeeded.
        code: OUTCOME_UNKNOWN
        requestId: req-7c1e09
        retryAfterMs: 1350
        reservationId: 5Fq.dM3kT8vRzYw1LhQ0c2bXoA
        statusUrl: /v1/reservations/5Fq.dM3kT8vRzYw1LhQ0c2bXoA
    InvalidRequestProblem:
      summary: Two errors
      value:
        type: urn:floodgate:problem:INVALID_REQUEST
        title: Invalid request
        status: 400
        detail: The request has 2 validation errors. See `errors` for details.
        code: INVALID_REQUEST
        requestId: req-7c1e09
        errors:
          - { path: /headers/idempotency-key, message: is missing }
          - { path: /items/0/quantity, message: must be an integer from 1 to 100 }

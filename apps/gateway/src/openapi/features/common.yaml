openapi: 3.1.0
info: { title: Parts that several features use, version: see package.json }

components:
  parameters:
    SaleId: { name: saleId, in: path, required: true, schema: { $ref: '#/components/schemas/Id' } }
    AdminSaleId:
      { name: id, in: path, required: true, description: The sale., schema: { $ref: '#/components/schemas/Id' } }
    OrderId:
      name: id
      in: path
      required: true
      description: The order ID, which is the same as its reservation ID.
      schema: { $ref: '#/components/schemas/Id' }
    ItemId: { name: itemId, in: path, required: true, schema: { $ref: '#/components/schemas/Id' } }
    AccountId:
      name: accountId
      in: path
      required: true
      description: An account ID, or one pasted address such as `Ann Lee <ann@shop.example>`.
      schema: { $ref: '#/components/schemas/Account', x-pasted: one }
    ExactAccountId:
      name: accountId
      in: path
      required: true
      description: An account ID. A pasted name and address is rejected.
      schema: { $ref: '#/components/schemas/Account', x-pasted: refuse }
    Provider:
      name: provider
      in: path
      required: true
      description: '`sandbox`, or another configured provider.'
      schema: { type: string, minLength: 1, maxLength: 64 }
    Limit: { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 100, default: 20 } }
    Cursor:
      {
        name: cursor,
        in: query,
        description: '`nextCursor` of the previous page.',
        schema: { type: string, maxLength: 4096 },
      }
    MerchantIdFilter:
      name: merchantId
      in: query
      description: Only sales of this merchant.
      schema: { $ref: '#/components/schemas/Account' }
    Unfinished:
      name: unfinished
      in: query
      description: If orders still owe goods or have unused vouchers, `wait` rejects the request and `abandon` proceeds without refunding them.
      schema: { type: string, enum: [wait, abandon], default: wait }
    OfMerchant:
      name: merchantId
      in: query
      description: The merchant. Required for operators, while merchants can access only their own data.
      schema: { $ref: '#/components/schemas/Account' }
    PartnerName:
      { name: name, in: path, required: true, schema: { type: string, pattern: '^[a-z0-9][a-z0-9-]{0,39}$' } }
    SeenVersion:
      name: version
      in: query
      description: The sale `version` that you reviewed. Returns 409 if it has changed since. Required to approve a sale that was submitted more than once.
      schema: { type: integer, minimum: 1, maximum: 2147483647 }
    AccountFilter:
      name: accountId
      in: query
      description: Only rows of this account.
      schema: { $ref: '#/components/schemas/Account', x-pasted: one }
    SaleIdFilter:
      name: saleId
      in: query
      description: Only reservations of this sale.
      schema: { $ref: '#/components/schemas/Id' }
    FileColumn:
      name: column
      in: query
      description: The name of the column with the accounts or codes, if it is non-standard or ambiguous.
      schema: { type: string, minLength: 1, maxLength: 200 }
    DryRun:
      name: dryRun
      in: query
      description: Previews the result without changing anything.
      schema: { type: boolean, default: false }
    CreationKey:
      name: Idempotency-Key
      in: header
      description: Unique per account and route. A retry with the same key returns the original sale or activity in its current state, instead of creating another.
      schema: { type: string, minLength: 1, maxLength: 64, pattern: '^[ -~]+$' }
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      required: true
      description: 'Unique per account, route, and sale or order. A success or `OUTCOME_UNKNOWN` binds the key to the request; a refusal does not.'
      schema: { type: string, minLength: 1, maxLength: 64, pattern: '^[ -~]+$' }
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: An ETag from an earlier response.
      x-open: true
      schema: { type: string, maxLength: 8192 }

  headers:
    RequestId:
      description: The client's `x-request-id` if it is valid, otherwise a new one.
      required: true
      schema: { type: string }
    RetryAfter:
      { description: 'Seconds to wait, with random jitter.', required: true, schema: { type: integer, minimum: 0 } }
    IdempotencyReplayed:
      description: Present if this is a replay of the original response for this idempotency key.
      schema: { type: string, const: 'true' }
    WeakETag: { schema: { type: string, pattern: '^W/"[^"]*"$' } }
    CacheControl: { schema: { type: string } }

  schemas:
    Id:
      type: string
      minLength: 1
      maxLength: 64
      pattern: '^[A-Za-z0-9._~-]+$'
      description: An opaque, URL-safe string.
    Account:
      type: string
      minLength: 1
      maxLength: 255
      pattern: '^[ -~]+$'
      x-account: true
      description: "The `sub` of the account's tokens: printable ASCII characters, such as `auth0|5f7c8ec7`. In a request, an email address with an international domain stands for its ASCII form."
    Sku:
      type: string
      minLength: 1
      maxLength: 100
      x-sku: true
      description: Your own product code, of 1 to 100 characters without control characters. It is trimmed and stored in Unicode NFC.
    Timestamp:
      type: string
      format: date-time
      pattern: ^\d{4}-\d{2}-\d{2}T\d{2}:\d{2}:\d{2}\.\d{3}Z$
      description: RFC 3339, UTC, with milliseconds.
    TimestampInput:
      type: string
      format: date-time
      maxLength: 64
      x-utc: true
      description: RFC 3339, with any offset. Responses give the same time in UTC.
    NextCursor: { type: [string, 'null'], description: Cursor of the next page; null on the last one. }
    Role: { type: string, enum: [buyer, merchant, approver, operator, auditor, support] }
    SaleState: { type: string, enum: [DRAFT, SUBMITTED, APPROVED, ARMED, OPEN, PAUSED, ENDED, REJECTED, WITHDRAWN] }
    ReservationState:
      type: string
      enum: [QUEUED, ORDERED, PAID, FULFILLED, RELEASED]
      description: '`FULFILLED` and `RELEASED` are terminal, and so is `PAID` if there is nothing to fulfil. A paid order becomes `RELEASED` only if it is refunded.'
    ReleaseReason:
      type: string
      enum: [payment-timeout, payment-declined, cancelled-by-buyer, out-of-inventory, order-rejected, sale-withdrawn]
      description: >-
        Why an order has ended. A paid order ends only with a refund and a message to the buyer: if the sale is
        cancelled, if the delivery fails (`out-of-inventory`), or if staff or the payment provider refunded it
        (`cancelled-by-buyer`). A free order that is not collected ends with `payment-timeout`.
    Money:
      type: object
      required: [amount, currency]
      properties: { amount: { type: integer }, currency: { $ref: '#/components/schemas/Currency' } }
      description: An amount in minor units. A sale has one currency.
    MoneyInput:
      type: object
      required: [amount, currency]
      properties:
        amount: { type: integer, minimum: 0, maximum: 9007199254740991 }
        currency: { $ref: '#/components/schemas/Currency' }
      additionalProperties: false
      description: An amount in minor units. A sale has one currency.
    PriceInput:
      type: object
      required: [amount, currency]
      properties:
        amount: { type: integer, minimum: 0, maximum: 1000000000000 }
        currency: { $ref: '#/components/schemas/Currency' }
      additionalProperties: false
      description: A price or fee in minor units. A sale has one currency.
    MaxTotal:
      type: object
      required: [amount, currency]
      properties:
        amount: { type: integer, minimum: 0, maximum: 9007199254740991 }
        currency: { $ref: '#/components/schemas/Currency' }
      additionalProperties: false
      description: >-
        The highest total that the buyer accepts: items, shipping and tax, in minor units of the sale's currency. The
        order never costs more. If you omit it, a queue entry uses the current total, and a direct reservation accepts
        any. A retried reservation keeps its original total. See `docs/build/api.md#the-accepted-total`.
    Currency:
      type: string
      pattern: '^[A-Z]{3}$'
      description: An ISO 4217 code, which also determines the number of decimals. Sale prices require a real currency with a defined minor unit.
    NextUnitsAt:
      type: string
      format: date-time
      description: When the next wave or an earlier session's leftovers are due. It is in the past while they are on their way, and absent if no more are expected.
    PictureInput:
      type: string
      minLength: 1
      maxLength: 2048
      description: An `https://` URL, or a path on the gateway's host.
    ReasonRequest:
      type: object
      required: [reason]
      properties: { reason: { type: string, minLength: 1, maxLength: 1000 } }
      additionalProperties: false
    IgnoredColumns:
      type: array
      maxItems: 100
      items: { type: string }
      description: The columns of the file that were not used. Absent if there are none.
    UploadWarnings:
      type: array
      items: { type: string }
      description: Values that were stored but are worth checking. Absent if there are none.
    UploadWarningReasons:
      type: array
      description: The keys of `warnings`, in the same order.
      items:
        type: object
        required: [reason]
        properties:
          reason: { $ref: 'reasons.yaml#/components/schemas/ErrorReason' }
          params: { $ref: 'reasons.yaml#/components/schemas/ErrorParams' }
    LineErrors:
      type: array
      maxItems: 100
      description: The first 100 lines that could not be read.
      items:
        type: object
        required: [line, message]
        properties:
          line: { type: integer }
          message: { type: string }
          reason: { $ref: 'reasons.yaml#/components/schemas/ErrorReason' }
          params: { $ref: 'reasons.yaml#/components/schemas/ErrorParams' }

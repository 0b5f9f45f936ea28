# Promises about units and money: a fault here is never noise.
groups:
  - name: floodgate-stock
    rules:
      - alert: Oversold
        expr: |
          floodgate_oversold_units > 0
        labels: { severity: page }
        annotations:
          summary: '{{ $value }} units of sale {{ $labels.sale }} are promised beyond its quota'
          runbook: docs/runbooks/stock.md#a-sale-is-oversold
      - alert: StockUnaccounted
        expr: |
          floodgate_stock_unaccounted_units != 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: '{{ $value }} units of sale {{ $labels.sale }} are unaccounted for'
          runbook: docs/runbooks/stock.md#units-are-unaccounted-for
      - alert: RedisOffersTooMuch
        expr: |
          -max by (sale) (floodgate:available_difference) > 0
        for: 30s
        labels: { severity: page }
        annotations:
          summary: 'Redis offers {{ $value }} units of sale {{ $labels.sale }} that Postgres does not have free'
          runbook: docs/runbooks/stock.md#redis-offers-too-much
      - alert: DriftStays
        expr: |
          max by (sale) (floodgate:available_difference) != 0
            unless on () sum(increase(floodgate_attempts_total{word="reserved"}[90s])) > 0
            unless on () sum(increase(floodgate_orders_total[90s])) > 0
            unless on () sum(floodgate_queue_messages{queue=~"order.place-order|seckill.sync-stock"}) > 0
        for: 90s
        labels: { severity: page }
        annotations:
          summary: 'Redis and Postgres differ by {{ $value }} units in sale {{ $labels.sale }} though nothing is under way'
          runbook: docs/runbooks/stock.md#redis-and-postgres-differ
      # Two comparisons have seen it: a single one may have fallen into the moment in which a message was neither waiting nor taken up.
      - alert: RecordsDiffer
        expr: |
          max(floodgate_drift_oldest_seconds) > 120
        labels: { severity: page }
        annotations:
          summary: 'Redis and Postgres have differed over single reservations or counters for {{ $value | humanizeDuration }}'
          runbook: docs/runbooks/stock.md#redis-and-postgres-differ
      # While a sale is busy it cannot be compared: half an hour is longer than any opening.
      - alert: DriftUnread
        expr: |
          max(floodgate_drift_sales_unread) > 0
        for: 30m
        labels: { severity: ticket, role: effect }
        annotations:
          summary: '{{ $value }} live sales could not be compared with Redis for half an hour'
          runbook: docs/runbooks/stock.md#a-sale-cannot-be-compared
      - alert: ReservationForgotten
        expr: |
          max(floodgate_reservation_unconfirmed_oldest_seconds) > 180
        for: 2m
        labels: { severity: page, role: effect }
        annotations:
          summary: 'a reservation has waited {{ $value | humanizeDuration }} for its order'
          runbook: docs/runbooks/stock.md#a-reservation-has-no-order
      - alert: SettlementDiffers
        # Every instance reports the same count. Looking back keeps the alert firing through a restart.
        expr: |
          max by (service, provider, kind) (last_over_time(floodgate_settlement_differences[15m])) > 0
        labels: { severity: ticket }
        annotations:
          summary: '{{ $value }} differences ({{ $labels.kind }}) with {{ $labels.provider }}'
          runbook: docs/runbooks/payment-provider.md#the-settlement-differs
      - alert: SaleNotArchived
        expr: |
          max(floodgate_archive_overdue_seconds) > 86400
        labels: { severity: ticket }
        annotations:
          summary: 'an ended sale has been in Redis {{ $value | humanizeDuration }} too long'
          runbook: docs/runbooks/redis.md#a-sale-is-not-archived

# Redis: whether anything can be reserved. Each alert has a page in docs/runbooks.
groups:
  - name: floodgate-redis
    rules:
      - alert: RedisAway
        expr: |
          max(floodgate_redis_up) == 0
        for: 15s
        labels: { severity: page, role: cause }
        annotations:
          summary: 'Redis does not answer'
          runbook: docs/runbooks/redis-away.md
      - alert: FenceActive
        expr: |
          max(floodgate_lanes_closed) > 0
        for: 30s
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $value }} lanes are closed: Redis may have lost data'
          runbook: docs/runbooks/fence-active.md
      - alert: RedisMemoryHigh
        expr: |
          max(floodgate_redis_memory_bytes{kind="used"}) / max(floodgate_redis_memory_bytes{kind="limit"} > 0) > 0.7
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'Redis uses {{ $value | humanizePercentage }} of its memory'
          runbook: docs/runbooks/redis-memory-high.md
      - alert: RedisMayEvict
        expr: |
          max(floodgate_redis_may_evict) == 1 or max(floodgate_redis_evicted_keys) > 0
        labels: { severity: page }
        annotations:
          summary: 'Redis may evict reservations'
          runbook: docs/runbooks/redis-may-evict.md
      - alert: RedisLogFailed
        expr: |
          max(floodgate_redis_log_failed) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'Redis does not write its append-only file'
          runbook: docs/runbooks/redis-log-failed.md

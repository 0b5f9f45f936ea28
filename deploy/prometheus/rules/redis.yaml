# Redis: whether anything can be reserved.
groups:
  - name: floodgate-redis
    rules:
      - alert: FenceActive
        expr: |
          max(floodgate_lanes_closed) > 0
        for: 30s
        labels: { severity: page, role: effect }
        annotations:
          summary: '{{ $value }} lanes are closed: Redis may have lost data'
          runbook: docs/runbooks/redis.md#lanes-are-closed
      - alert: RedisMemoryHigh
        expr: |
          max(floodgate_redis_memory_bytes{kind="used"}) / max(floodgate_redis_memory_bytes{kind="limit"} > 0) > 0.7
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'Redis uses {{ $value | humanizePercentage }} of its memory'
          runbook: docs/runbooks/redis.md#memory-is-running-out
      - alert: RedisMayEvict
        expr: |
          max(floodgate_redis_may_evict) == 1 or max(floodgate_redis_evicted_keys) > 0
        labels: { severity: page }
        annotations:
          summary: 'Redis may evict reservations'
          runbook: docs/runbooks/redis.md#redis-may-evict-keys
      - alert: RedisLogFailed
        expr: |
          max(floodgate_redis_log_failed) == 1
        for: 1m
        labels: { severity: page }
        annotations:
          summary: 'Redis does not write its append-only file'
          runbook: docs/runbooks/redis.md#redis-cannot-write

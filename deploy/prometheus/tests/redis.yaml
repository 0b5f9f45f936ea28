# promtool test rules deploy/prometheus/tests/redis.yaml
# Each alert twice: with the series it is made for, and with those that look alike and must leave it quiet.
rule_files: [../rules/*.yaml]
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - series: 'floodgate_lanes_closed{service="seckill"}'
        values: '2x40'
    alert_rule_test:
      - alertname: FenceActive
        eval_time: 2m
        exp_alerts:
          - exp_labels: { 'role': 'effect', 'severity': 'page' }
            exp_annotations:
              summary: '2 lanes are closed: Redis may have lost data'
              runbook: docs/runbooks/redis.md#lanes-are-closed

  - interval: 30s
    input_series:
      - series: 'floodgate_lanes_closed{service="seckill"}'
        values: '2 0x40'
    alert_rule_test:
      - alertname: FenceActive
        eval_time: 2m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_memory_bytes{kind="used",service="seckill"}'
        values: '80x40'
      - series: 'floodgate_redis_memory_bytes{kind="limit",service="seckill"}'
        values: '100x40'
    alert_rule_test:
      - alertname: RedisMemoryHigh
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'severity': 'page' }
            exp_annotations:
              summary: 'Redis uses 80% of its memory'
              runbook: docs/runbooks/redis.md#memory-is-running-out

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_memory_bytes{kind="used",service="seckill"}'
        values: '80x40'
      - series: 'floodgate_redis_memory_bytes{kind="limit",service="seckill"}'
        values: '0x40'
    alert_rule_test:
      - alertname: RedisMemoryHigh
        eval_time: 3m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_may_evict{service="seckill"}'
        values: '1x40'
      - series: 'floodgate_redis_evicted_keys{service="seckill"}'
        values: '0x40'
    alert_rule_test:
      - alertname: RedisMayEvict
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'severity': 'page' }
            exp_annotations:
              summary: 'Redis may evict reservations'
              runbook: docs/runbooks/redis.md#redis-may-evict-keys

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_may_evict{service="seckill"}'
        values: '0x40'
      - series: 'floodgate_redis_evicted_keys{service="seckill"}'
        values: '0 3x40'
    alert_rule_test:
      - alertname: RedisMayEvict
        eval_time: 1m
        exp_alerts:
          - exp_labels: { 'severity': 'page' }
            exp_annotations:
              summary: 'Redis may evict reservations'
              runbook: docs/runbooks/redis.md#redis-may-evict-keys

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_may_evict{service="seckill"}'
        values: '0x40'
      - series: 'floodgate_redis_evicted_keys{service="seckill"}'
        values: '0x40'
    alert_rule_test:
      - alertname: RedisMayEvict
        eval_time: 1m
        exp_alerts: []

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_log_failed{service="seckill"}'
        values: '1x40'
    alert_rule_test:
      - alertname: RedisLogFailed
        eval_time: 3m
        exp_alerts:
          - exp_labels: { 'severity': 'page' }
            exp_annotations:
              summary: 'Redis does not write its append-only file'
              runbook: docs/runbooks/redis.md#redis-cannot-write

  - interval: 30s
    input_series:
      - series: 'floodgate_redis_log_failed{service="seckill"}'
        values: '1 1 0x40'
    alert_rule_test:
      - alertname: RedisLogFailed
        eval_time: 3m
        exp_alerts: []

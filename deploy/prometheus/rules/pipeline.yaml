# What the dashboards and alerts share: computed once, named `floodgate:what_it_is`.
# The rules keep the label `namespace`, which dashboards filter by. Alerts aggregate it away, because in Kubernetes they set their own.
# The chart limits every selector of every rule to its release (test/support/generators/chart-rules.ts).
groups:
  - name: floodgate-pipeline
    rules:
      # Messages that wait for a queue's consumer, or that it has taken up. Those in a retry queue wait for their time, not for a consumer.
      # The broker's own count comes first, because a consumer that hangs reports nothing.
      - record: floodgate:queue_waiting
        expr: |
          max by (namespace, queue) (
            label_replace(
              rabbitmq_detailed_queue_messages{queue=~"[^.]+[.](gateway|promotion|seckill|order|fulfilment|notification)[.][a-z-]+"},
              "queue", "$1", "queue", "[^.]+[.](.+)"))
          or
          max by (namespace, queue) (floodgate_queue_messages{kind="ready"})
            + (sum by (namespace, queue) (floodgate_queue_messages{kind="unsettled"}) or 0 * max by (namespace, queue) (floodgate_queue_messages{kind="ready"}))
      # At the pace of the last minute, when the queue would be empty if nothing more came. A day: it does not move.
      # The second divisor is for a broker in a namespace of its own, where there are no consumers.
      - record: floodgate:queue_drain_seconds
        expr: |
          clamp_max(
            floodgate:queue_waiting
              / clamp_min(
                sum by (namespace, queue) (rate(floodgate_messages_handled_total{outcome="done"}[1m]))
                  or (0 * floodgate:queue_waiting unless on (namespace) up{job="floodgate"})
                    + on (queue) group_left () sum by (queue) (rate(floodgate_messages_handled_total{outcome="done"}[1m]))
                  or 0 * floodgate:queue_waiting,
                1e-6),
            86400)
      # Postgres's free units less Redis's, measured at one moment: never below 0, and 0 when nothing is under way.
      - record: floodgate:available_difference
        expr: |
          max by (namespace, sale) (floodgate_available_difference)
      # Answers that say "not now" though the request was good, as a share of all requests. A wait for a turn to pay is not one.
      - record: floodgate:unavailable:ratio_rate5m
        expr: |
          sum by (namespace) (rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[5m]))
            / clamp_min(sum by (namespace) (rate(floodgate_requests_total[5m])), 1e-3)
      - record: floodgate:unavailable:ratio_rate30m
        expr: |
          sum by (namespace) (rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[30m]))
            / clamp_min(sum by (namespace) (rate(floodgate_requests_total[30m])), 1e-3)
      - record: floodgate:unavailable:ratio_rate1h
        expr: |
          sum by (namespace) (rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[1h]))
            / clamp_min(sum by (namespace) (rate(floodgate_requests_total[1h])), 1e-3)
      - record: floodgate:unavailable:ratio_rate6h
        expr: |
          sum by (namespace) (rate(floodgate_refusals_total{code=~"INTERNAL|OVERLOADED|UNAVAILABLE|OUTCOME_UNKNOWN",scope!="provider"}[6h]))
            / clamp_min(sum by (namespace) (rate(floodgate_requests_total[6h])), 1e-3)
      # 1 while a RabbitMQ node is so low on the resource that the cluster blocks publishers.
      - record: floodgate:broker_alarm
        expr: |
          max by (namespace, resource) (
            label_replace(rabbitmq_alarms_memory_used_watermark, "resource", "memory", "", "")
              or label_replace(rabbitmq_alarms_free_disk_space_watermark, "resource", "disk", "", ""))
      # From kube-state-metrics: since the last success of the job, or since its creation. Jobs of other environments do not count.
      - record: floodgate:pre_scale_age_seconds
        expr: |
          time() - max(
            (kube_cronjob_status_last_successful_time{cronjob="pre-scale"} or kube_cronjob_created{cronjob="pre-scale"})
              and on (namespace) up{job="floodgate"})

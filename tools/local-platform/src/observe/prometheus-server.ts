import path from 'node:path';

import type { ServerSpec } from '../process/supervised-process.js';
import { monitoringServer, type MonitoringOptions } from './monitoring-server.js';

/** The internal address of a service, which Prometheus scrapes. */
interface Target {
  readonly service: string;
  readonly url: string;
}

export interface PrometheusOptions extends MonitoringOptions {
  readonly targets: readonly Target[];
  /** The addresses of the broker's metrics and of an Alertmanager, if there are any. */
  readonly brokerMetricsUrl?: string | undefined;
  readonly alertmanagerUrl?: string | undefined;
  /** The internal port of the one-server proxy, if there is one. */
  readonly edgeUrl?: string;
  /** Rule files; Prometheus expands wildcards. */
  readonly ruleFiles: readonly string[];
  readonly intervalSeconds: number;
}

/** A private Prometheus on 127.0.0.1 that scrapes the services of one platform and evaluates its rules. */
export function prometheusServer(options: PrometheusOptions): ServerSpec {
  return monitoringServer('prometheus', options, configuration(options), [
    `--storage.tsdb.path=${path.join(options.dataDir, 'samples')}`,
    '--storage.tsdb.retention.time=2d',
  ]);
}

function configuration(options: PrometheusOptions): object {
  const { targets, ruleFiles, intervalSeconds, brokerMetricsUrl, alertmanagerUrl, edgeUrl } = options;
  const only = (url: string): object[] => [{ targets: [new URL(url).host] }];
  return {
    global: {
      scrape_interval: `${intervalSeconds}s`,
      scrape_timeout: `${intervalSeconds}s`,
      evaluation_interval: `${intervalSeconds}s`,
    },
    rule_files: ruleFiles,
    ...(alertmanagerUrl ? { alerting: { alertmanagers: [{ static_configs: only(alertmanagerUrl) }] } } : {}),
    scrape_configs: [
      {
        job_name: 'floodgate',
        // The services set the label `service` themselves.
        honor_labels: true,
        static_configs: targets.map(({ service, url }) => ({ targets: [new URL(url).host], labels: { service } })),
      },
      ...(edgeUrl ? [{ job_name: 'edge', static_configs: only(edgeUrl) }] : []),
      ...(brokerMetricsUrl
        ? [
            { job_name: 'rabbitmq', static_configs: only(brokerMetricsUrl) },
            {
              job_name: 'rabbitmq-queues',
              metrics_path: '/metrics/detailed',
              params: { family: ['queue_coarse_metrics'] },
              static_configs: only(brokerMetricsUrl),
            },
          ]
        : []),
    ],
  };
}

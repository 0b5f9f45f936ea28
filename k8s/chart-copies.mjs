// Teams copy k8s/chart into their own repositories, so it can't link to the files that it shares with other installations.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

const root = path.resolve(import.meta.dirname, '..');

/**
 * The originals of the files in k8s/chart/files. Each folder there has the name of its original.
 * @type {Record<string, string[]>}
 */
const originals = {
  'deploy/grafana/dashboards': readdirSync(path.join(root, 'deploy/grafana/dashboards')),
  'deploy/nginx': ['floodgate.conf.template'],
  'k8s/components/autoscaling': ['drain-time.yaml'],
  'k8s/components/monitoring': ['alertmanager-config.yaml', 'pod-monitor.yaml', 'rabbitmq-monitor.yaml'],
  'k8s/components/pre-scaling': ['pre-scale.mjs'],
};

/**
 * The chart's copies, by path. Each reads its original only when called, because some originals are generated first.
 * @returns {Record<string, () => string>}
 */
export function chartCopies() {
  return Object.fromEntries(
    Object.entries(originals).flatMap(([folder, names]) =>
      names.map((name) => [
        `k8s/chart/files/${path.basename(folder)}/${name}`,
        () => readFileSync(path.join(root, folder, name), 'utf8'),
      ]),
    ),
  );
}

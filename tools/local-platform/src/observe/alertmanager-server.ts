import { readFileSync } from 'node:fs';
import path from 'node:path';

import { parse } from 'yaml';

import { repositoryRoot } from '../config.js';
import type { ServerSpec } from '../process/supervised-process.js';
import { monitoringServer, type MonitoringOptions } from './monitoring-server.js';

export interface AlertmanagerOptions extends MonitoringOptions {
  /** The internal address of notification, and its `ALERTS_SECRET`. */
  readonly notificationUrl: string;
  readonly secret: string;
}

interface Configuration {
  receivers: { name: string; webhook_configs?: object[] }[];
}

/**
 * A private Alertmanager on 127.0.0.1 with the routes of deploy/alertmanager. It sends alerts to the notification
 * service of one platform.
 */
export function alertmanagerServer(options: AlertmanagerOptions): ServerSpec {
  return monitoringServer('alertmanager', options, configuration(options), [
    `--storage.path=${path.join(options.dataDir, 'data')}`,
    '--cluster.listen-address=', // There is only one.
  ]);
}

function configuration({ notificationUrl, secret }: AlertmanagerOptions): Configuration {
  const file = path.join(repositoryRoot(), 'deploy', 'alertmanager', 'alertmanager.yaml');
  const routes = parse(readFileSync(file, 'utf8')) as Configuration;
  const notification = {
    url: `${notificationUrl}/alerts`,
    send_resolved: true,
    http_config: { authorization: { type: 'Bearer', credentials: secret } },
  };
  // A platform on one machine has no chat of Alertmanager's own, so that receiver stays empty.
  const receivers = routes.receivers.map(({ name, webhook_configs: webhooks }) =>
    webhooks ? { name, webhook_configs: [notification] } : { name },
  );
  return { ...routes, receivers };
}

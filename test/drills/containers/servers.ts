import { homedir } from 'node:os';
import path from 'node:path';

import { loadToolsConfig } from '../../../tools/local-platform/src/config.js';
import { PrivateInfra } from '../../../tools/local-platform/src/infra/private-infra.js';
import { loadSecrets } from '../../../tools/local-platform/src/infra/secrets.js';

/** Redis, RabbitMQ and Postgres without containers, because the drill has no images of them. They are not started yet. */
export function serversIn(folder: string): PrivateInfra {
  const stateDir = path.join(folder, 'servers');
  return new PrivateInfra({
    stateDir,
    logDir: path.join(stateDir, 'logs'),
    config: loadToolsConfig({ PATH: process.env['PATH'], HOME: homedir() }),
    passwords: loadSecrets(stateDir),
    note: () => undefined,
    onEvent: () => undefined,
  });
}

/** The addresses of running servers, by the names of their secrets. */
export const secretsOf = ({ urls }: PrivateInfra): Record<string, string> => ({
  REDIS_URL: urls.redis,
  AMQP_URL: urls.rabbitmq,
  DATABASE_URL: urls.postgres,
});

import type { ServerName } from '@floodgate/local-platform/infra/server-programs.js';
import type { AppName } from '@floodgate/local-platform/supervisor/services.js';
import type { Arena } from './arena.js';
import type { FaultName } from './faults.js';
import type { Step } from './schedule.js';
import { messagesAgain, poison } from './message-faults.js';
import { emptyRedis, forgetScripts, loseMessages, rollBackRedis, terminateSessions } from './server-faults.js';

/**
 * Causes a fault, and ends it after `lastsMs`. Resolves when the affected part works again; from then on the platform has to
 * recover.
 */
type Cause = (arena: Arena, step: Step) => unknown;

/** Added delay in each direction. */
const slowMs = 20;
const memoryNormally = '1GB';
const diskFreeNormally = '64MB';

export const causes: Readonly<Record<Exclude<FaultName, 'crash'>, Cause>> = {
  'process-kill': (arena, step) => arena.end(step.target!, 'SIGKILL'),
  'process-freeze': (arena, step) => freezing(step.target!)(arena, step),
  'long-outage': (arena, step) => freezing(step.target!)(arena, step),
  // The timestamps of this process then disagree with those of the others.
  'process-skew': lasting(
    ({ clocks }, { target, skewMs }) => clocks.set(target!, skewMs!),
    ({ clocks }, { target }) => clocks.set(target!, 0),
  ),
  'process-stop': (arena, step) => arena.end(step.target!, 'SIGTERM'),
  'redis-kill': (arena) => arena.end('redis', 'SIGKILL'),
  'redis-empty': emptyRedis,
  'redis-rollback': rollBackRedis,
  'redis-script-flush': forgetScripts,
  'redis-freeze': freezing('redis'),
  'redis-cut': cutting('redis'),
  'redis-mute': muting('redis'),
  'redis-stall': stalling('redis'),
  'redis-slow': slowing('redis'),
  'broker-kill': (arena) => arena.end('rabbitmq', 'SIGKILL'),
  'broker-stop-app': lasting(brokerCommand('stop_app'), startBrokerApp),
  'broker-freeze': freezing('rabbitmq'),
  'broker-memory-alarm': lasting(
    brokerCommand('set_vm_memory_high_watermark', 'absolute', '1MB'),
    brokerCommand('set_vm_memory_high_watermark', 'absolute', memoryNormally),
  ),
  'broker-disk-alarm': lasting(
    brokerCommand('set_disk_free_limit', '100000GB'),
    brokerCommand('set_disk_free_limit', diskFreeNormally),
  ),
  'broker-cut': cutting('rabbitmq'),
  'broker-mute': muting('rabbitmq'),
  'broker-stall': stalling('rabbitmq'),
  'broker-slow': slowing('rabbitmq'),
  'broker-loses-messages': loseMessages,
  'messages-again': messagesAgain,
  'messages-poison': poison,
  // SIGQUIT is the "immediate" shutdown of Postgres: no checkpoint, so it recovers from its log.
  'postgres-stop': (arena) => arena.end('postgres', 'SIGQUIT'),
  'postgres-terminate': terminateSessions,
  'postgres-cut': cutting('postgres'),
  'postgres-mute': muting('postgres'),
  'postgres-stall': stalling('postgres'),
  'postgres-slow': slowing('postgres'),
};

/** A fault that begins, lasts for the step's time, and ends. */
function lasting(begin: Cause, end: Cause): Cause {
  return async (arena, step) => {
    await begin(arena, step);
    await arena.pauses.sleep(step.lastsMs);
    await end(arena, step);
  };
}

function freezing(name: AppName | ServerName): Cause {
  return lasting(
    (arena) => arena.signal(name, 'SIGSTOP'),
    (arena) => arena.signal(name, 'SIGCONT'),
  );
}

function brokerCommand(...args: string[]): Cause {
  return ({ platform }) => platform.controlBroker(...args);
}

async function startBrokerApp({ platform }: Arena): Promise<void> {
  await platform.controlBroker('start_app');
  await platform.untilReady('rabbitmq');
}

function cutting(server: ServerName): Cause {
  return ({ links }) => links[server].change('cut');
}

/**
 * Holds the server's responses back, then resets the connections. The requests may have been carried out, but their responses are
 * lost.
 */
function muting(server: ServerName): Cause {
  return lasting(
    ({ links }) => links[server].change('hold'),
    ({ links }) => links[server].change('cut', 'release'),
  );
}

/** Holds the server's responses back, then delivers them. They arrive at clients that have already given up. */
function stalling(server: ServerName): Cause {
  return lasting(
    ({ links }) => links[server].change('hold'),
    ({ links }) => links[server].change('release'),
  );
}

function slowing(server: ServerName): Cause {
  return lasting(
    ({ links }) => links[server].change({ delayMs: slowMs }),
    ({ links }) => links[server].change({ delayMs: 0 }),
  );
}

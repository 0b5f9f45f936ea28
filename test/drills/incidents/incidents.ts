import { randomUUID } from 'node:crypto';
import type { HealthCauseCode, HealthStageName } from '@floodgate/contracts';
import amqp from 'amqplib';
import { Redis } from 'ioredis';
import pg from 'pg';
import { expectStatus } from '../../support/api.js';
import { saleTitle, type LiveSale } from './live-sale.js';

type Repair = () => unknown;

export interface Incident {
  cause: HealthCauseCode;
  stage: HealthStageName;
  /** What the screen must say about it. */
  says: RegExp;
  inject: (at: LiveSale) => Promise<Repair> | Repair;
}

function freeze(pid: number): Repair {
  process.kill(pid, 'SIGSTOP');
  return () => process.kill(pid, 'SIGCONT');
}

/** The names are also those of the screenshots. */
export const incidents: Record<string, Incident> = {
  'hanging-provider': {
    cause: 'provider-down',
    stage: 'provider',
    says: /sandbox is down/,
    inject: ({ platform }) => freeze(platform.run.sandboxPayment.pid),
  },
  'memory-alarm': {
    cause: 'broker-memory-alarm',
    stage: 'rabbitmq',
    says: /low on memory/,
    async inject({ platform }) {
      const limit = (size: string) => platform.controlBroker('set_vm_memory_high_watermark', 'absolute', size);
      await limit('1MB');
      return () => limit('1GB');
    },
  },
  'full-redis': {
    cause: 'redis-full',
    stage: 'redis',
    says: new RegExp(`maxmemory.*${saleTitle}`, 's'),
    async inject({ platform }) {
      const redis = new Redis(platform.run.redis.url);
      const [, before] = await redis.config('GET', 'maxmemory');
      await redis.config('SET', 'maxmemory', '500kb');
      return () => redis.config('SET', 'maxmemory', before!).finally(() => redis.disconnect());
    },
  },
  'one-of-two-consumers-frozen': {
    cause: 'consumer-frozen',
    stage: 'email',
    says: /notification service has 1 frozen instance/,
    async inject(at) {
      const second = await at.startSecond('notification');
      const thaw = freeze(at.service('notification').pid);
      at.afterwards.push(() => second.stop());
      return thaw;
    },
  },
  'locked-table': {
    cause: 'table-locked',
    stage: 'postgres',
    says: new RegExp(`orders\\.orders is locked.*${saleTitle}`, 's'),
    async inject({ platform }) {
      const session = new pg.Client({ connectionString: platform.run.postgres.url });
      await session.connect();
      await session.query('BEGIN; LOCK TABLE orders.orders');
      return () => session.end();
    },
  },
  'poison-message': {
    cause: 'dead-letters',
    stage: 'rabbitmq',
    says: /order\.place-order has 1 dead letter/,
    async inject({ platform, api }) {
      const connection = await amqp.connect(platform.run.rabbitmq.url);
      const channel = await connection.createConfirmChannel();
      const properties = { type: 'place-order', messageId: randomUUID() };
      channel.publish(`${platform.namespace}.messages`, 'place-order', Buffer.from('{"saleId":7}'), properties);
      await channel.waitForConfirms().finally(() => connection.close());
      return async () => {
        const { items } = expectStatus(200, await api.admin('operator', 'GET', '/dead-letters?state=waiting'));
        for (const { id } of items)
          expectStatus(200, await api.admin('operator', 'POST', `/dead-letters/${id}/discard`, { reason: 'poison' }));
      };
    },
  },
  'stopped-broker': {
    cause: 'broker-down',
    stage: 'rabbitmq',
    says: /RabbitMQ is down/,
    async inject({ platform }) {
      await platform.controlBroker('stop_app');
      return () => platform.controlBroker('start_app');
    },
  },
  'stopped-postgres': {
    cause: 'postgres-down',
    stage: 'postgres',
    says: /Postgres is down/,
    inject({ postgres }) {
      postgres.refuse();
      return () => postgres.accept();
    },
  },
};

import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import net from 'node:net';
import path from 'node:path';
import type { BuyerHealth, HealthCauseCode, HealthStageName } from '@floodgate/contracts';
import amqp from 'amqplib';
import { Redis } from 'ioredis';
import pg from 'pg';
import { expectStatus } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { startSecondInstance } from '../../support/second-instance.js';
import { saleTitle, type LiveSale } from './live-sale.js';

type Repair = () => unknown;
type Step = keyof BuyerHealth;

export interface Incident {
  cause: HealthCauseCode;
  /** The only stage that may look broken, if any. */
  stage: HealthStageName | null;
  /** The answers that must turn bad. No other may, except for `mayHarm`. */
  harms: Step[];
  mayHarm?: Step[];
  /** Set if it comes and goes, so that the screen has to be watched for longer. */
  isIntermittent?: true;
  /** What the screen must say about it. */
  says: RegExp;
  inject: (at: LiveSale) => Promise<Repair> | Repair;
}

function freeze(pid: number): Repair {
  process.kill(pid, 'SIGSTOP');
  return () => process.kill(pid, 'SIGCONT');
}

const frozenService = (name: string, harms: Step[]): Incident => ({
  cause: 'service-down',
  stage: null,
  harms,
  says: new RegExp(`${name} service is not responding`),
  inject: (at) => freeze(at.service(name).pid),
});

const misbehaving =
  (settings: object): Incident['inject'] =>
  async ({ provider }) => {
    await provider.misbehave(settings);
    return () => provider.misbehave({});
  };

async function connectToPostgres({ platform }: LiveSale): Promise<pg.Client> {
  const session = new pg.Client({ connectionString: platform.run.postgres.url });
  await session.connect();
  return session;
}

/** Opens connections until Postgres refuses one. */
async function takeFreeConnections(at: LiveSale, taken: pg.Client[]): Promise<void> {
  try {
    for (;;) taken.push(await connectToPostgres(at));
  } catch (error) {
    if ((error as pg.DatabaseError).code !== '53300') throw error;
  }
}

const everyStep: Step[] = ['join', 'order', 'pay', 'email'];

/** The names are also those of the screenshots. */
export const incidents: Record<string, Incident> = {
  'hanging-provider': {
    cause: 'provider-down',
    stage: 'provider',
    harms: ['pay'],
    says: /sandbox is down/,
    inject: ({ platform }) => freeze(platform.run.sandboxPayment.pid),
  },
  'memory-alarm': {
    cause: 'broker-memory-alarm',
    stage: 'rabbitmq',
    harms: ['email'],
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
    harms: ['order'],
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
    harms: ['email'],
    says: /notification service has 1 frozen instance/,
    async inject(at) {
      const second = await startSecondInstance(at.platform.run, 'notification');
      const thaw = freeze(at.service('notification').pid);
      at.afterwards.push(() => second.stop());
      return thaw;
    },
  },
  'locked-table': {
    cause: 'table-locked',
    stage: 'postgres',
    harms: ['order', 'pay'],
    mayHarm: ['join', 'email'],
    says: new RegExp(`orders\\.orders is locked(?=.*by pid \\d+).*${saleTitle}`, 's'),
    async inject(at) {
      const session = await connectToPostgres(at);
      // The screen names a sale whose orders are held up, and nobody can join behind the lock, so a buyer must be waiting.
      await eventually(async () => {
        await session.query('BEGIN; LOCK TABLE orders.orders');
        const { rowCount } = await session.query(
          `SELECT account_id FROM orders.queue_entry WHERE sale_id = $1
           EXCEPT SELECT account_id FROM orders.orders WHERE sale_id = $1`,
          [at.sale.id],
        );
        if (rowCount) return;
        await session.query('ROLLBACK');
        throw new Error('no buyer is waiting for an order');
      });
      return () => session.end();
    },
  },
  'poison-message': {
    cause: 'dead-letters',
    stage: 'rabbitmq',
    harms: [],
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
    harms: ['email'],
    says: /RabbitMQ is down/,
    async inject({ platform }) {
      await platform.controlBroker('stop_app');
      return () => platform.controlBroker('start_app');
    },
  },
  'stopped-postgres': {
    cause: 'postgres-down',
    stage: 'postgres',
    harms: everyStep,
    says: /Postgres is down/,
    async inject({ postgres }) {
      await postgres.change('refuse');
      return () => postgres.change('accept');
    },
  },
  'read-only-postgres': {
    cause: 'postgres-rejects-writes',
    stage: 'postgres',
    harms: everyStep,
    says: /rejecting writes.*read-only transaction/s,
    async inject(at) {
      const session = await connectToPostgres(at);
      const setReadOnly = async (value: 'on' | 'off') => {
        await session.query(`ALTER SYSTEM SET default_transaction_read_only = ${value}`);
        await session.query('SELECT pg_reload_conf()');
      };
      await setReadOnly('on');
      return () => setReadOnly('off').finally(() => session.end());
    },
  },
  'postgres-out-of-connections': {
    cause: 'postgres-out-of-connections',
    stage: 'postgres',
    harms: everyStep,
    says: /run out of connections/,
    async inject(at) {
      const taken: pg.Client[] = [];
      await takeFreeConnections(at, taken);
      // The services lose the connections that they have, and those are taken too.
      await at.postgres.change('refuse');
      await eventually(async () => {
        await takeFreeConnections(at, taken);
        const { rowCount } = await taken[0]!.query(
          "SELECT FROM pg_stat_activity WHERE backend_type = 'client backend'",
        );
        if (rowCount !== taken.length) throw new Error('a service is still connected');
      });
      await takeFreeConnections(at, taken);
      await at.postgres.change('accept');
      return () => Promise.all(taken.map((session) => session.end()));
    },
  },
  'half-of-checkouts-refused': {
    cause: 'provider-failing',
    stage: 'provider',
    harms: ['pay'],
    isIntermittent: true,
    says: /Checkouts are failing at the payment provider sandbox/,
    inject: misbehaving({ refuse: 0.5 }),
  },
  'half-of-provider-calls-fail': {
    cause: 'provider-failing',
    stage: 'provider',
    harms: ['pay'],
    isIntermittent: true,
    says: /Checkouts are failing at the payment provider sandbox/,
    inject: misbehaving({ loseReply: 0.5 }),
  },
  'no-webhooks': {
    cause: 'webhooks-missing',
    stage: 'provider',
    harms: ['pay'],
    says: /Webhooks from the payment provider sandbox/,
    inject: misbehaving({ dropCallback: 1 }),
  },
  'smtp-answers-421': {
    cause: 'email-server-down',
    stage: 'email',
    harms: ['email'],
    says: /not accepting transactional emails.*421/s,
    async inject({ smtp, mailbox }) {
      const server = net.createServer((socket) => socket.on('error', () => undefined).end('421 4.3.2 Try later\r\n'));
      await once(server.listen(0, '127.0.0.1'), 'listening');
      smtp.moveTo(new URL(`smtp://127.0.0.1:${(server.address() as net.AddressInfo).port}`));
      smtp.cut();
      return () => {
        smtp.moveTo(new URL(mailbox.smtpUrl));
        server.close();
      };
    },
  },
  'sale-never-armed': {
    cause: 'sale-not-armed',
    stage: null,
    harms: ['order'],
    says: /hasn't been armed.*Vouchers without codes/s,
    async inject({ api }) {
      const token = api.as('m-test', 'merchant');
      const body = api.saleInput([{ kind: 'voucher' }], { title: 'Vouchers without codes' });
      const { id } = expectStatus(201, await api.call('POST', '/v1/admin/sales', { token, body }));
      expectStatus(200, await api.call('POST', `/v1/admin/sales/${id}/submit`, { token }));
      expectStatus(200, await api.admin('approver', 'POST', `/sales/${id}/approve`));
      return async () => expectStatus(200, await api.admin('operator', 'POST', `/sales/${id}/withdraw`));
    },
  },
  'redis-without-replicas': {
    cause: 'redis-read-only',
    stage: 'redis',
    harms: ['order'],
    says: /rejecting writes.*NOREPLICAS/s,
    async inject({ platform }) {
      const redis = new Redis(platform.run.redis.url);
      await redis.config('SET', 'min-replicas-to-write', '1');
      return () => redis.config('SET', 'min-replicas-to-write', '0').finally(() => redis.disconnect());
    },
  },
  'redis-cannot-save': {
    cause: 'redis-read-only',
    stage: 'redis',
    harms: ['order'],
    says: /rejecting writes.*MISCONF/s,
    async inject({ platform }) {
      const redis = new Redis(platform.run.redis.url);
      const setting = async (name: string) => (await redis.config('GET', name))[1]!;
      const [snapshot, before] = [path.join(await setting('dir'), await setting('dbfilename')), await setting('save')];
      // A folder in the snapshot's place makes saving fail, even for root.
      rmSync(snapshot, { force: true });
      mkdirSync(snapshot);
      await redis.config('SET', 'save', '3600 1');
      await redis.bgsave();
      return async () => {
        rmSync(snapshot, { recursive: true });
        await redis.config('SET', 'save', before).finally(() => redis.disconnect());
      };
    },
  },
  'frozen-seckill': frozenService('seckill', ['order']),
  'frozen-promotion': frozenService('promotion', []),
  'frozen-fulfilment': frozenService('fulfilment', []),
};

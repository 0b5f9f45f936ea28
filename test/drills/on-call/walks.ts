import { connect, type Socket } from 'node:net';
import { expect } from '@jest/globals';
import pg from 'pg';
import type { TestRun } from '../../support/platform.js';
import { expectStatus, type Api, type Buyer } from '../../support/api.js';
import type { Path } from './path.js';

/** The platform in which a walk causes its fault. */
export interface Scene {
  readonly api: Api;
  readonly sql: pg.Client;
  readonly run: TestRun;
}

export interface Walk {
  readonly title: string;
  /** Causes the fault, follows the steps, and cleans up, also if a step fails. */
  readonly go: (path: Path, scene: Scene) => Promise<void>;
}

/** As long as a real id, so that columns stay aligned. */
const saleName = 'SALE123456';

/** The five faults of docs/reference/on-call.md. */
export const walks: readonly Walk[] = [
  { title: 'A message that cannot be processed', go: deadLetter },
  { title: 'Redis is busy with a script', go: busyRedis },
  { title: 'A service that hangs', go: hangingService },
  { title: 'A forgotten transaction', go: forgottenTransaction },
  { title: 'Counters changed by hand', go: countersByHand },
];

async function deadLetter(path: Path, scene: Scene): Promise<void> {
  const { sql } = scene;
  path.explain(
    'A new rule in the database refuses the orders of some accounts. Their buyers got a 202 and see "queued".',
  );
  await sql.query(`
    CREATE FUNCTION public.refuse_account() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION 'account is not on the list'; END $$;
    CREATE TRIGGER refuse_account BEFORE INSERT OR UPDATE ON orders.orders FOR EACH ROW
      WHEN (NEW.account_id LIKE 'unlisted%' AND NEW.state = 'PENDING') EXECUTE FUNCTION public.refuse_account();`);
  try {
    const { reservationId, buyer } = await reserved(path, scene, 'unlisted');
    await path.waitForAlert('BuyersFailing', 'dead-letters');
    await path.checkPanel('queues', 'Dead letters', { waiting: 1 });
    path.explain('[The page](../runbooks/messages.md#dead-letters) asks what failed, and what a replay would do:');
    await path.runCommand('npx floodgate dead-letters groups', { until: 'would-die-again' });
    path.explain('It would fail again, so repair the cause first. Here it is the rule.');
    await path.runCommand('psql $DATABASE_URL -Atc "DROP TRIGGER refuse_account ON orders.orders"');
    path.explain('The replay tries one letter first. With a thousand letters of this error, the command is the same.');
    await path.runCommand('npx floodgate dead-letters replay --queue order.place-order');
    path.explain('The buyer has the order now, and no dead letter is waiting:');
    await buyer.until(reservationId, ['ORDERED'], 60_000);
    await path.runCommand('npx floodgate dead-letters groups', { lines: 1 });
    await path.waitUntilResolved('dead-letters');
  } finally {
    await sql.query('DROP FUNCTION public.refuse_account CASCADE');
  }
}

async function busyRedis(path: Path, scene: Scene): Promise<void> {
  path.explain(
    'A person runs a script in the Redis of the sale, and it does not end. No buyer can reserve. Orders and payments continue.',
  );
  const { saleId } = await reserved(path, scene);
  const script = endlessScript(new URL(scene.run.redis.url));
  try {
    await path.waitForAlert('BuyersFailing', 'redis-down');
    await path.checkPanel('service', 'Servers', { Redis: 0 });
    path.explain(
      '[The page](../runbooks/redis.md#redis-is-down) asks whether Redis is running, and whether it is busy:',
    );
    await path.runCommand('redis-cli -u $REDIS_URL ping', { until: 'BUSY' });
    path.explain('Redis can be rebuilt from Postgres, so stopping it is safe. Its supervisor starts it again.');
    await path.runCommand('redis-cli -u $REDIS_URL shutdown nosave', { once: true });
    path.explain(
      'It answers again, and selling continues when every lane is loaded ([FenceActive](../runbooks/redis.md#lanes-are-closed)):',
    );
    await path.runCommand('redis-cli -u $REDIS_URL ping', { until: 'PONG' });
    await path.runCommand("curl -s -m 5 $INTERNAL_SECKILL/metrics | grep '^floodgate_lanes_closed'", { until: '} 0' });
    await path.checkPanel('stock-and-audit', 'Fence', { 'closed lanes': 0 });
    await path.waitUntilResolved('redis-down', 'FenceActive');
    path.explain('Every buyer still has their unit:');
    await path.runCommand(`npx floodgate audit ${saleId}`, { until: 'clean' });
  } finally {
    script.destroy();
  }
}

/** Uses a raw connection, because a client library would send the script again after a restart. */
function endlessScript({ hostname, port, password }: URL): Socket {
  const socket = connect(Number(port), hostname).on('error', () => undefined); // The connection ends with its server.
  socket.write(`AUTH ${decodeURIComponent(password)}\r\nEVAL "while true do end" 0\r\n`);
  return socket;
}

async function hangingService(path: Path, scene: Scene): Promise<void> {
  path.explain(
    'The process of the order service hangs. It has not ended, so the supervisor does not restart it. Buyers get a 202 and wait for the order.',
  );
  const { pid } = scene.run.services.find(({ name }) => name === 'order')!;
  const { saleId, buyer, items } = await reserved(path, scene);
  process.kill(pid, 'SIGSTOP');
  try {
    expectStatus(202, await buyer.reserve(saleId, items));
    await path.waitForAlert('ServiceDown');
    await path.checkPanel('service', 'Up', { '{{service}}': 0 }, { service: 'order' });
    path.explain('[The page](../runbooks/service-down.md) asks it for a sign of life:');
    await path.runCommand("curl -s -m 5 -o /dev/null -w '%{http_code}' $INTERNAL_ORDER/livez", { exit: 28 });
    path.explain(
      'It does not answer. Every process can be killed without a loss. On this machine (in a cluster: `kubectl -n floodgate delete pod`):',
    );
    await path.runCommand('kill -9 $(jq \'.services[] | select(.name == "order").pid\' .floodgate/run.json)');
    await path.runCommand("curl -s -m 5 -o /dev/null -w '%{http_code}' $INTERNAL_ORDER/livez", { until: '200' });
    await path.waitUntilResolved('ServiceDown');
    path.explain('Reservations made in the meantime are orders now:');
    await path.runCommand(`npx floodgate tail ${saleId} --count 1`, {
      until: 'remaining 8 of 10 (sold out: 0 of 1 items)  reserved 2  ordered 2',
    });
  } finally {
    continueProcess(pid);
  }
}

async function forgottenTransaction(path: Path, scene: Scene): Promise<void> {
  path.explain(
    'A person locked a table in the database and went to lunch. Orders wait for the lock, and buyers see "queued".',
  );
  const forgotten = new pg.Client({ connectionString: scene.run.postgres.url });
  forgotten.on('error', () => undefined); // The session is terminated in this walk.
  await forgotten.connect();
  const { saleId, buyer, items } = await reserved(path, scene);
  await forgotten.query('BEGIN');
  await forgotten.query('LOCK TABLE orders.orders IN SHARE MODE');
  try {
    expectStatus(202, await buyer.reserve(saleId, items));
    await path.waitForAlert('TransactionOld');
    await path.checkPanel('service', 'Servers', { 'oldest transaction': { atLeast: 5 } });
    path.explain(
      '[The page](../runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old) asks which session holds the lock:',
    );
    const { out } = await path.runCommand(tableLocks, { until: 'ShareLock' });
    const [pid = ''] = out.split('|');
    path.nameInPage(`${pid}|`, '4711|');
    path.nameInPage(`(${pid})`, '(4711)');
    path.explain('All statements of the platform can be repeated, and this one is not from the platform:');
    await path.runCommand(`psql $DATABASE_URL -Atc "select pg_terminate_backend(${pid})"`, { until: 't' });
    await path.runCommand(tableLocks, { lines: 0 });
    await path.waitUntilResolved('TransactionOld');
    path.explain('The waiting reservations are orders now:');
    await path.runCommand(`npx floodgate tail ${saleId} --count 1`, {
      until: 'remaining 8 of 10 (sold out: 0 of 1 items)  reserved 2  ordered 2',
    });
  } finally {
    await forgotten.end().catch(() => undefined);
  }
}

/** The query of docs/runbooks/postgres.md#a-table-is-locked-or-a-transaction-is-old. */
const tableLocks =
  "psql $DATABASE_URL -Atc \"select pid, relation::regclass, mode from pg_locks join pg_database d on d.oid = database where datname = current_database() and locktype = 'relation' and granted and mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')\"";

async function countersByHand(path: Path, scene: Scene): Promise<void> {
  path.explain(
    'A person "corrected" the counters of a sale in the database. Redis still offers three units that Postgres would refuse.',
  );
  const { saleId } = await reserved(path, scene);
  await scene.sql.query('UPDATE orders.lane_item SET held = held + 3 WHERE sale_id = $1', [saleId]);
  await path.waitForAlert('RedisOffersTooMuch');
  await path.checkPanel('stock-and-audit', 'Postgres less Redis', { '{{sale}}': -3 }, { sale: saleId });
  path.explain(
    '[The page](../runbooks/stock.md#redis-offers-too-much) asks for an audit. It names the item, and finds no reservations for three of its units:',
  );
  await path.runCommand(`npx floodgate audit ${saleId}`, { exit: 1, until: 'broken' });
  path.explain(
    'Pause the sale, so that no buyer is accepted for units that do not exist. No order is lost by that. Then undo the write in one statement, and change nothing else.',
  );
  await path.runCommand(`npx floodgate sale pause ${saleId}`);
  await path.runCommand(
    `psql $DATABASE_URL -Atc "update orders.lane_item set held = held - 3 where sale_id = '${saleId}'"`,
    { until: 'UPDATE 1' },
  );
  await path.runCommand(`npx floodgate audit ${saleId}`, { until: 'clean' });
  await path.runCommand(`npx floodgate sale resume ${saleId}`);
  await path.waitUntilResolved('RedisOffersTooMuch');
}

/** Opens a sale of ten units, and reserves one for a buyer. */
async function reserved(
  path: Path,
  { api }: Scene,
  who = 'buyer',
): Promise<{ saleId: string; items: { itemId: string; quantity: number }[]; buyer: Buyer; reservationId: string }> {
  const sale = await api.armedSale([{ quota: 10 }]);
  const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
  const buyer = api.buyer(`${who}-${sale.id}`);
  const { reservationId } = expectStatus(202, await buyer.reserve(sale.id, items)) as { reservationId: string };
  path.nameInPage(reservationId, `${saleName}.RESERVATION12345678901`);
  path.nameInPage(sale.id, saleName);
  if (who === 'buyer') expect((await buyer.until(reservationId, ['ORDERED'], 60_000)).state).toBe('ORDERED');
  return { saleId: sale.id, items, buyer, reservationId };
}

/** Continues a frozen process. Ignores one that was killed. */
function continueProcess(pid: number): void {
  try {
    process.kill(pid, 'SIGCONT');
  } catch {
    // The walk has already killed it.
  }
}

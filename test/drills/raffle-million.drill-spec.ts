import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { drawKey, raffleEntriesMax, raffleStatement, raffleTicket } from '@floodgate/contracts';
import { armFileOf } from '@floodgate/platform';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import pg from 'pg';
import { BeaconServer, testChain } from '../../apps/seckill/src/support/beacon-server.js';
import { crashDirOf } from '../../tools/local-platform/src/supervisor/test-platform.js';
import { Api, expectStatus, type Buyer } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { startPlatform, type Platform } from '../support/platform.js';
import { WitnessServer } from '../support/servers/witness-server.js';

const units = 200;
/** The list is closed twice, and order starts twice, before the stamp is stored. */
const delaySeconds = 90;
/** Room for the page's script with the cryptography, which has 115 KB with gzip. */
const scriptBytes = 150_000;
const points = ['raffle.before-close-commit', 'raffle.before-stamp-commit', 'raffle.before-draw-commit'];
const patiently = { timeoutMs: 600_000 };

describe('promise: a raffle of a million entries is drawn within a minute, and a buyer proves it with little data', () => {
  let platform: Platform;
  let beacon: BeaconServer;
  let witness: WitnessServer;
  let sql: pg.Pool;
  let api: Api;
  let buyer: Buyer;
  let saleId: string;
  beforeAll(async () => {
    [beacon, witness] = await Promise.all([BeaconServer.start(), WitnessServer.start()]);
    platform = await startPlatform({
      // The drill measures, so the queues and tables of other tests must not slow it down.
      privateServers: ['rabbitmq', 'postgres'],
      serviceEnv: async (_urls, stateDir) => ({
        order: {
          RAFFLE_ROUND_DELAY_SECONDS: `${delaySeconds}`,
          WITNESS_URLS: witness.url,
          CRASH_DIR: crashDirOf(stateDir),
        },
        seckill: { BEACON_URLS: beacon.url, BEACON_CHAIN: JSON.stringify(testChain) },
      }),
    });
    sql = new pg.Pool({ connectionString: platform.run.postgres.url });
    api = new Api(platform.run);
    buyer = api.buyer();
  });
  afterAll(async () => {
    await sql?.end();
    await platform?.stop();
    await Promise.all([beacon?.stop(), witness?.stop()]);
  });

  const inMinutes = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString();
  const read = async (route: string) => expectStatus(200, await api.call('GET', `/v1/sales/${saleId}/raffle${route}`));

  /** One buyer enters by the API. The others are written into the table, because their requests would take a quarter of an hour. */
  async function openFullRaffle(): Promise<void> {
    const terms = {
      mode: 'lottery',
      entriesCloseAt: inMinutes(30),
      closesAt: inMinutes(60),
      paymentWindowSeconds: 900,
    };
    const { id, items } = await api.armedSale([{ quota: units }, { quota: units }], terms);
    saleId = id;
    const entry = { token: buyer.token, body: { itemId: items[0]!.id } };
    await eventually(async () => expectStatus(200, await api.call('PUT', `/v1/sales/${id}/raffle/entry`, entry)));
    await sql.query(
      `INSERT INTO orders.raffle_entry (sale_id, pseudonym, account_id, mailbox, item_id, entered_at)
       SELECT $1, encode(sha256(int4send(n)), 'hex'), account, account, $1 || '-' || n % 2 + 1, now()
       FROM generate_series(2, $2) AS n, concat(left(md5(n::text), 12), '@buyers.example') AS account`,
      [id, raffleEntriesMax],
    );
  }

  /** Only time travel can end the entries of an open raffle. The change of the description tells the other services. */
  async function endEntries(): Promise<void> {
    const terms = { entriesCloseAtMs: Date.now() + 2_000 };
    await sql.query('UPDATE promotion.sale SET more_terms = more_terms || $2 WHERE id = $1', [saleId, terms]);
    const change = { token: api.as('m-test', 'merchant'), body: { description: 'The list is full.' } };
    expectStatus(200, await api.call('PATCH', `/v1/admin/sales/${saleId}`, change));
  }

  /** Each new process of the order service finds the next crash point in the file, and deletes it. */
  async function crashOrder(): Promise<void> {
    const file = armFileOf(crashDirOf(platform.stateDir), 'order');
    mkdirSync(path.dirname(file), { recursive: true });
    for (const point of points) {
      writeFileSync(file, point);
      if (point === points[0]) process.kill(platform.run.services.find(({ name }) => name === 'order')!.pid, 'SIGUSR2');
      await eventually(() => expect(existsSync(file)).toBe(false), patiently);
    }
    const passages = path.join(crashDirOf(platform.stateDir), 'passages.log');
    await eventually(
      () => expect(readFileSync(passages, 'utf8').match(/\S+(?= \d+ killed)/g)).toEqual(points),
      patiently,
    );
  }

  it(
    'the order service dies during the closing, the stamp and the draw, and every number is that of the round',
    async () => {
      await openFullRaffle();
      await Promise.all([crashOrder(), endEntries()]);
      const killedAtMs = Date.now();
      await eventually(
        async () => expect((await read('')).items).toMatchObject([{ unpaid: units }, { unpaid: units }]),
        patiently,
      );
      const raffle = await read('');
      const { closing, stamp } = await read('/proof');
      const entriesCloseAtMs = Date.parse(raffle.entriesCloseAt);
      // The last crash comes when the first attempt has all numbers. The second attempt also pays for the restart, and for dead rows.
      const drawSeconds = (killedAtMs - Date.parse(raffle.round.at)) / 1_000;
      const closingSeconds = (Date.parse(raffle.closedAt) - entriesCloseAtMs) / 1_000;
      const againSeconds = (Date.parse(raffle.drawnAt) - killedAtMs) / 1_000;
      console.log(`Closing twice took ${closingSeconds} s, the draw ${drawSeconds} s, and again ${againSeconds} s.`);
      const statement = raffleStatement({ ...raffle, entriesCloseAtMs, delaySeconds, closing });
      expect(await witness.accepts(stamp.token, statement)).toBe(true);
      expect(new Set(beacon.asked)).toEqual(new Set([raffle.round.round]));

      const { rows } = await sql.query(
        'SELECT pseudonym, item_id AS "itemId" FROM orders.raffle_entry ORDER BY number',
      );
      const key = drawKey(raffle.seed, raffle);
      const tickets = rows.map(({ pseudonym }) => raffleTicket(key, pseudonym));
      expect([tickets.length, tickets.findIndex((ticket, at) => ticket <= (tickets[at - 1] ?? ''))]).toEqual([
        raffleEntriesMax,
        -1,
      ]);
      expect(drawSeconds).toBeLessThanOrEqual(60);
    },
    2 * patiently.timeoutMs,
  );

  it('the check of a buyer loads at most 500 KB, also without compression', async () => {
    let bytes = 0;
    for (const route of ['', '/proof', `/items/${saleId}-1/winners/1`, '/entry', '/entry/path']) {
      const response = await api.call('GET', `/v1/sales/${saleId}/raffle${route}`, { token: buyer.token });
      bytes += JSON.stringify(expectStatus(200, response)).length;
    }
    console.log(`The check loaded ${bytes} bytes.`);
    expect(bytes).toBeLessThanOrEqual(500_000 - scriptBytes);
  });
});

import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Client } from 'pg';
import type { SupervisedProcess } from '../../../tools/local-platform/src/process/supervised-process.js';
import { Api, expectStatus } from '../../support/api.js';
import { floodgate } from '../../support/cli.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';
import { onPort, startStandby } from '../../support/servers/standby.js';

const patience = { timeoutMs: 60_000 };

/** @param started returns a platform with a private Postgres, and the port on which its order service expects a standby */
export function standbyTests(started: () => { platform: Platform; standbyPort: number }): void {
  const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-standby-'));
  let platform: Platform;
  let standby: SupervisedProcess;
  let standbyUrl: string;
  let api: Api;
  let sale: Awaited<ReturnType<Api['armedSale']>>;
  let files = 0;
  beforeAll(async () => {
    const port = started().standbyPort;
    platform = started().platform;
    standby = await startStandby(platform, port);
    standbyUrl = onPort(platform.run.postgres.url, port);
    api = new Api(platform.run);
    sale = await api.armedSale([{ quota: 1_000 }]);
  });
  afterAll(async () => {
    await standby?.stop();
    rmSync(folder, { recursive: true });
  });

  async function order() {
    const buyer = api.buyer();
    const response = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
    const rid = expectStatus(202, response).reservationId as string;
    await buyer.until(rid, ['ORDERED']);
    return { pay: () => buyer.pay(rid) };
  }

  async function expectRuns(...args: string[]): Promise<void> {
    expect(await floodgate(platform.run, args, { apart: args[1] === 'verify' })).toMatchObject({ exit: 0, err: '' });
  }

  async function onStandby(statement: string): Promise<unknown[]> {
    const client = new Client(standbyUrl);
    await client.connect();
    return (await client.query(statement).finally(() => client.end())).rows;
  }

  async function reads(server: 'standby' | 'primary'): Promise<number> {
    const { internalUrl } = platform.run.services.find(({ name }) => name === 'order')!;
    const text = await (await fetch(`${internalUrl}/metrics`)).text();
    return Number(new RegExp(`^floodgate_standby_reads_total\\{server="${server}".* (\\d+)$`, 'm').exec(text)![1]);
  }

  /** Repeats a read until this server has answered it. After a moment of lag, the primary answers for some seconds. */
  const from = <T>(server: 'standby' | 'primary', read: () => Promise<T>): Promise<T> =>
    eventually(async () => {
      const other = server === 'standby' ? 'primary' : 'standby';
      const before = [await reads(server), await reads(other)];
      const result = await read();
      expect([(await reads(server)) > before[0]!, await reads(other)]).toEqual([true, before[1]]);
      return result;
    }, patience);

  const report = async () => expectStatus(200, await api.admin('operator', 'GET', `/sales/${sale.id}/report`));

  async function exported(): Promise<string> {
    const out = path.join(folder, `export-${++files}`);
    await expectRuns('sale', 'export', sale.id, '--out', out);
    return out;
  }

  /** The report, the digests of an export, and the file of paid orders. */
  async function everything(): Promise<object> {
    const certificate = readFileSync(path.join(await exported(), 'certificate.json'), 'utf8');
    const csv = path.join(folder, `orders-${++files}.csv`);
    await expectRuns('orders', 'export', csv, '--sale', sale.id);
    return {
      report: await report(),
      certificate: { ...JSON.parse(certificate), exportedAt: null },
      orders: readFileSync(csv, 'utf8'),
    };
  }

  const figures = (): Promise<object> =>
    eventually(async () => {
      const audit = await api.audit(sale.id);
      expect(audit.verdict).toBe('clean');
      return { ...audit, asOf: null };
    }, patience);

  it('an export of a selling sale is valid, and a later export continues it', async () => {
    const stop = new AbortController();
    const selling = Array.from({ length: 4 }, async () => {
      for (let orders = 0; !stop.signal.aborted && orders < 200; orders++) await order();
    });
    await order();
    const early = await from('standby', exported).finally(() => stop.abort());
    await Promise.all(selling);
    await expectRuns('sale', 'verify', early);
    await expectRuns('sale', 'verify', await exported(), '--earlier', path.join(early, 'certificate.json'));
  });

  it('a standby that lags never gives an old report', async () => {
    const { funnel } = await from('standby', report);
    await onStandby('SELECT pg_wal_replay_pause()');
    await eventually(async () =>
      expect(await onStandby('SELECT pg_get_wal_replay_pause_state() AS state')).toEqual([{ state: 'paused' }]),
    );
    await order();
    const lagging = await report();
    await onStandby('SELECT pg_wal_replay_resume()');
    expect(lagging.funnel.ordered).toBe(funnel.ordered + 1);
  });

  it('exports change no figure of the sale, and are the same when the standby is away', async () => {
    await (await order()).pay();
    await eventually(async () =>
      expect(expectStatus(200, await api.admin('merchant', 'GET', `/orders?saleId=${sale.id}`)).items).toHaveLength(1),
    );
    const before = await figures();
    await from('standby', report);
    const ofStandby = await from('standby', everything);
    expect(await figures()).toEqual(before);

    await standby.stop();
    expect(await from('primary', everything)).toEqual(ofStandby);
    await (await order()).pay();
    await figures();
  });
}

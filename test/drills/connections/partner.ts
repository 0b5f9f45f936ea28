import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { CallbackReceiver } from '@floodgate/platform/testing';
import pg from 'pg';
import type { PartnerClient } from '../../../tools/scenario/src/partner/partner-client.js';
import { FakePartner, troubled, type PartnerRecord } from '../../../tools/scenario/src/partner/fake-partner.js';
import { VoucherShop } from '../../../tools/scenario/src/partner/voucher-shop.js';
import { Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import type { Platform } from '../../support/platform.js';

/** The environment variable DRILL_ORDERS changes this value. */
const orders = Number(process.env['DRILL_ORDERS'] ?? 2_000);
const atOnce = Math.ceil(orders / 8);
/** They are killed one after the other, at even distances in the orders. */
const victims = ['order', 'seckill', 'gateway', 'redis'] as const;
/** One order in twenty wants the second product, which sells out. */
const scarceUnits = Math.floor(orders / 40);
const patiently = { timeoutMs: 300_000 };

export function partnerTests(platformOf: () => Platform): void {
  let platform: Platform;
  let sql: pg.Client;
  let client: PartnerClient;
  const receiver = new CallbackReceiver();
  const stopping = new AbortController();
  beforeAll(async () => {
    platform = platformOf();
    sql = new pg.Client({ connectionString: platform.run.postgres.url });
    await sql.connect();
  });
  afterAll(async () => {
    stopping.abort();
    await Promise.all([client?.close(), receiver.stop(), sql?.end()]);
  });

  const pidOf = (name: string): number =>
    name === 'redis' ? platform.run.redis.pid : platform.run.services.find((service) => service.name === name)!.pid;

  async function killInTurn(statement: ReadonlyMap<string, PartnerRecord>): Promise<void> {
    for (const [nth, name] of victims.entries()) {
      const soldMin = ((nth + 1) * orders) / (victims.length + 2);
      await eventually(() => expect(statement.size).toBeGreaterThan(soldMin), patiently);
      const victim = pidOf(name);
      process.kill(victim, 'SIGKILL');
      await eventually(() => expect([0, victim]).not.toContain(pidOf(name)), patiently);
    }
  }

  /** What the platform says of each order, in the form of the partner's records. */
  async function ourRecords(ids: readonly string[]): Promise<Map<string, Pick<PartnerRecord, 'codes' | 'refunded'>>> {
    const statement = new Map<string, Pick<PartnerRecord, 'codes' | 'refunded'>>();
    for (let at = 0; at < ids.length; at += 100)
      for (const { id, vouchers } of (await client.call('POST', 'query', { ids: ids.slice(at, at + 100) })).body.items)
        statement.set(id, {
          codes: vouchers.map(({ code }: any) => code),
          refunded: vouchers.filter(({ state }: any) => state !== 'ISSUED').map(({ code }: any) => code),
        });
    return statement;
  }

  /** By the partner's order: how many of our orders have their code, and the money that was not returned. */
  async function kept(): Promise<Record<string, [vouchers: number, money: number]>> {
    const { rows } = await sql.query(
      `SELECT m.reference, count(*) FILTER (WHERE o.state = 'FULFILLED')::int AS vouchers, sum(m.amount - m.returned)::int AS money
       FROM orders.outside_money m JOIN orders.orders o ON o.rid = m.order_id
       WHERE o.state <> 'CLOSED' OR m.returned < m.amount GROUP BY 1`,
    );
    return Object.fromEntries(rows.map(({ reference, vouchers, money }) => [reference, [vouchers, money]]));
  }

  it(`with ${orders} orders, skipped, repeated, swapped and lost calls, and killed services`, async () => {
    const api = new Api(platform.run);
    const shop = new VoucherShop(platform.run.gatewayUrl, (role, accountId) => api.as(accountId, role));
    const sale = await shop.sale([{ quota: Math.ceil(1.2 * orders) }, { quota: scarceUnits }]);
    const [plenty, scarce] = sale.skuIds as [string, string];
    const callbackUrl = await receiver.start();
    client = await shop.partner(sale.skuIds, callbackUrl);
    const partner = new FakePartner(client, troubled, stopping.signal);
    const path = new URL(callbackUrl).pathname;
    receiver.answer = async ({ headers, body }) =>
      partner.hear({ method: 'POST', path, body: body.toString(), signature: String(headers['x-signature']) });

    let started = 0;
    const sellInTurn = async (): Promise<void> => {
      for (let nth = started++; nth < orders; nth = started++)
        await partner.sell({
          id: `o${nth}`,
          skuId: nth % 20 === 0 ? scarce : plenty,
          quantity: nth % 19 === 0 ? 3 : 1,
        });
    };
    await Promise.all([killInTurn(partner.book), ...Array.from({ length: atOnce }, sellInTurn)]);

    const entries = [...partner.book.values()];
    const failuresOf = (skuId: string) =>
      new Set(entries.filter((one) => one.skuId === skuId).map(({ failure }) => failure));
    const codes = entries.flatMap((one) => one.codes);
    expect(entries).toHaveLength(orders);
    expect([...partner.happened.keys()]).toEqual(
      expect.arrayContaining(Object.keys(troubled).filter((kind) => kind !== 'listens')),
    );
    expect(new Set(codes).size).toBe(codes.length);
    expect(entries.filter((one) => one.codes.length !== (one.failure ? 0 : one.quantity))).toEqual([]);
    expect(failuresOf(plenty)).toEqual(new Set([null, 'CANCELLED']));
    expect(failuresOf(scarce)).toEqual(new Set([null, 'CANCELLED', 'SOLD_OUT']));

    const valid = entries.flatMap(({ id, codes: got, refunded }) => {
      const vouchers = got.length - refunded.length;
      return vouchers > 0 ? [[id, [vouchers, vouchers * 990]]] : [];
    });
    await eventually(async () => expect(await kept()).toEqual(Object.fromEntries(valid)), { timeoutMs: 120_000 });
    const ours = await ourRecords([...partner.book.keys()]);
    // A cancelled order may have got its codes just before, which are then refunded.
    const differs = ({ id, codes: got, refunded, failure }: PartnerRecord): boolean => {
      const our = ours.get(id)!;
      return (
        JSON.stringify(our) !==
        JSON.stringify(failure === 'CANCELLED' ? { codes: our.codes, refunded: our.codes } : { codes: got, refunded })
      );
    };
    expect(entries.filter(differs)).toEqual([]);
    expect(await shop.audit(sale)).toMatchObject({ verdict: 'clean' });
  }, 900_000);
}

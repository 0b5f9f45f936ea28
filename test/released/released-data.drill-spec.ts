/**
 * @seconds 450
 * @main
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

import type { OrderLineView } from '@floodgate/contracts';
import { BrokerNames } from '@floodgate/platform';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import pg from 'pg';

import { corrected } from './corrections.js';
import { exportOf, verdictOn } from './exports.js';
import { partnerClient } from './partner.client.js';
import {
  pageAt,
  platformData,
  readRecording,
  release14,
  releases,
  usesWallets,
  type Recording,
} from './released-data.js';
import { read, type ReadResponse } from './reads.js';
import { endedLoginsOf14, logInShopCustomers, shopSettings } from './shop-customers.js';
import { continueSalesOf14 } from './since-1-4.js';
import { continueSalesOf20 } from './since-2-0.js';
import { Api, expectStatus } from '../support/api.js';
import { eventually } from '../support/eventually.js';
import { loadToolsConfig } from '../../tools/local-platform/src/config.js';
import { deleteNamespace } from '../../tools/local-platform/src/infra/delete-namespace.js';
import { PrivateInfra } from '../../tools/local-platform/src/infra/private-infra.js';
import { loadSecrets } from '../../tools/local-platform/src/infra/secrets.js';
import { Platform } from '../../tools/local-platform/src/supervisor/platform.js';
import { infraUrls } from '../support/infra.js';

const patience = { timeoutMs: 60_000 };

/** The lines of orders in the recording of 0c2b779: `out`, `dropped` and `owed` of each item. */
const recordedLines = {
  'to-ship': '0 0 2, 0 0 1',
  packed: '0 0 1',
  shipped: '2 0 0, 1 0 0',
  'two-parcels': '2 0 0, 1 0 0',
  'handed-over': '2 0 0',
  'shipped-and-handed-over': '1 0 0',
  'shipping-undone': '0 0 1',
  'shipped-then-refunded': '2 0 0',
  'refunded-as-missing': '0 1 0',
  'shipped-then-refunded-at-provider': '1 0 0',
  'withdrawn-shipped': '1 0 0',
  'refunded-by-amount': '0 0 2',
  'refunded-by-item': '0 1 2, 0 1 0',
  'refunded-by-item-then-shipped': '2 1 0',
  'shipped-then-refunded-by-item': '3 0 0',
  'refund-by-item-waits': '0 1 1',
  'voucher-and-goods': '0 0 1, 0 0 1',
  'voucher-and-goods-shipped': '1 0 0, 0 0 1',
  'voucher-refunded-by-item': '0 0 1, 0 1 1',
  'one-of-two-redeemed': '1 0 1',
  'pickup-waits': '0 0 0',
  'pickup-collected': '2 0 0',
  'pickup-with-missing': '0 1 0, 0 1 0',
  'pickup-rest': '2 0 0',
};

/** Options for the servers of a data folder. They use the shared RabbitMQ; data-folder.drill-spec.ts tests a move of its data. */
const optionsFor = (stateDir: string) => ({
  stateDir,
  logDir: path.join(stateDir, 'logs'),
  externalUrls: { rabbitmq: infraUrls().amqpUrl },
  note: () => undefined,
});

/** Creates a data folder as the released version leaves it after a stop. */
async function releasedFolder(stateDir: string, recording: Recording): Promise<void> {
  const { secrets, restore } = platformData(recording);
  mkdirSync(stateDir);
  writeFileSync(path.join(stateDir, 'secrets.json'), JSON.stringify(secrets));
  const servers = new PrivateInfra({
    ...optionsFor(stateDir),
    config: loadToolsConfig(),
    passwords: loadSecrets(stateDir),
    onEvent: () => undefined,
  });
  try {
    await servers.start();
    // The data contains the addresses of the original platform, which do not work for the copy.
    await restore(stateDir, { ...servers.urls, gateway: 'http://127.0.0.1:1', sandbox: 'http://127.0.0.1:2' });
  } finally {
    await servers.stop();
  }
}

describe.each(releases)(
  'promise: a platform of this version starts on data of release %s, also in a copy of the folder',
  (release) => {
    const recording = readRecording(fileURLToPath(new URL(release, import.meta.url)));
    const { underWay, names } = recording;
    const parent = mkdtempSync(path.join(tmpdir(), 'floodgate-released-'));
    /** The recorded answers of the released version, grouped by subject, such as `audit`, `orders` or `switches`. */
    const responsesBySubject = Map.groupBy(recording.answers, ({ path }) => {
      const [first = '', , third] = path.replace(/^\/v1\/(?:admin\/)?/, '').split(/[/?]/);
      return first === 'sales' ? (third ?? first) : first;
    });
    let platform: Platform;
    let api: Api;
    beforeAll(async () => {
      const original = path.join(parent, 'original');
      const copy = path.join(parent, 'copy');
      const postgres = recording.postgres + (release === release14 ? endedLoginsOf14 : '');
      await releasedFolder(original, { ...recording, postgres });
      cpSync(original, copy, { recursive: true });
      platform = new Platform({
        ...optionsFor(copy),
        namespace: path.basename(parent),
        mode: 'test',
        wallets: usesWallets(recording),
        overrides: () => Promise.resolve({ gateway: shopSettings }),
      });
      await platform.start();
      api = new Api(platform.run);
    }, 300_000);
    afterAll(async () => {
      await platform?.stop();
      await deleteNamespace(infraUrls().amqpUrl, new BrokerNames(path.basename(parent)));
      rmSync(parent, { recursive: true, force: true });
    });

    /** The id of the last recorded audit entry. This version writes later ones with pseudonyms, so their hashes differ. */
    const lastEntry = Number(/'promotion\.audit_log_id_seq', (\d+)/.exec(recording.postgres)![1]);
    const expected = (body: unknown): object => {
      const { items } = body as { items?: { id: string; hash?: string }[] };
      const isNew = ({ id, hash }: { id: string; hash?: string }): boolean =>
        hash !== undefined && Number(id) > lastEntry;
      if (!items?.some(isNew)) return body as object;
      return {
        ...(body as object),
        items: items.map((item) => (isNew(item) ? { ...item, hash: expect.any(String) } : item)),
      };
    };

    /** Waits until the response equals the recorded one. It may have new fields. */
    async function expectSame({ path, accountId, role, status, body }: ReadResponse): Promise<void> {
      await eventually(
        async () =>
          expect({ path, ...(await read(api, { path, accountId, role })) }).toMatchObject({
            path,
            status,
            body: expected(body),
          }),
        patience,
      );
    }

    it.each([...responsesBySubject])('answers like the released version: %s', async (_, responses) => {
      const waiting = responses.values();
      await Promise.all(
        Array.from({ length: 8 }, async () => {
          for (const response of waiting) await expectSame(corrected(release, recording, response));
        }),
      );
    });

    for (const [sale, recorded] of Object.entries(recording.exports))
      it(`makes an export of the sale "${sale}" that continues the recorded one`, async () => {
        expect(verdictOn(await exportOf(api, names.sales[sale]!), recorded)).toEqual({ exit: 0, lines: ['verified'] });
      });

    if ('mall' in names.partnerSecrets)
      it('answers a partner that signs with its recorded secret', async () => {
        const call = partnerClient(api, 'mall', names.partnerSecrets['mall']!);
        const { items } = await call('POST', 'query', { ids: ['partner-redeemed'] });
        const { orderId } = names.orders['partner-redeemed']!;
        expect(items).toMatchObject([{ state: 'ISSUED', vouchers: [{ orderId, state: 'REDEEMED' }] }]);
      });

    if (release === '0c2b779')
      it('shows its shipments, hand-overs, refunds by item and missing units as lines', async () => {
        const found: Record<string, string> = {};
        for (const name of Object.keys(recordedLines)) {
          const order = expectStatus(200, await api.admin('operator', 'GET', `/orders/${names.orders[name]!.orderId}`));
          found[name] = (order.lines as OrderLineView[])
            .map(({ out, dropped, owed }) => `${out} ${dropped} ${owed}`)
            .join(', ');
        }
        expect(found).toEqual(recordedLines);
      });

    for (const url of new Set(recording.postgres.match(/\/pictures\/\w{64}\.png/g)))
      it('serves its uploaded picture at the same address, and in sizes', async () => {
        const typeAt = async (place: string) =>
          (await fetch(new URL(place, api.run.gatewayUrl))).headers.get('content-type');
        expect([await typeAt(url), await typeAt(`${url}/800.webp`)]).toEqual(['image/png', 'image/webp']);
      });

    it('continues to sell in the open sale', async () => {
      const buyer = api.buyer();
      // After a start, a sale answers 503 until its lanes are loaded into Redis again.
      const entryToken = await eventually(() => buyer.entryToken(underWay.saleId), patience);
      const response = await buyer.reserve(underWay.saleId, [{ itemId: underWay.itemId, quantity: 1 }], { entryToken });
      const { reservationId } = expectStatus(202, response);
      await buyer.until(reservationId, ['ORDERED']);
      await buyer.pay(reservationId);
    });

    it('captures a payment that was open', async () => {
      const { accountId, orderId, redirectUrl } = underWay.payment;
      const buyer = api.buyer(accountId);
      const page = pageAt(redirectUrl, platform.run.sandboxPayment.url);
      expect((await buyer.startPayment(orderId)).body).toMatchObject({ redirectUrl: page }); // The page is at the new port.
      expect(await buyer.settle(page, { outcome: 'capture' })).toBe(202);
      await buyer.until(orderId, ['PAID']);
    });

    it('finds a captured payment whose callback was lost', async () => {
      const { accountId, orderId } = underWay.notice;
      const order = await api.buyer(accountId).until(orderId, ['PAID'], patience.timeoutMs);
      expect(order).toMatchObject({ id: orderId, terminal: true });
    });

    it('creates the order of a reservation that was only in Redis', async () => {
      const { accountId, orderId } = underWay.reservation;
      const order = await api.buyer(accountId).until(orderId, ['ORDERED'], patience.timeoutMs);
      expect(order).toMatchObject({ id: orderId, saleId: underWay.saleId });
    });

    it('processes a dead letter that an operator replays', async () => {
      const { accountId, orderId, letterId } = underWay.parked;
      expectStatus(200, await api.admin('operator', 'POST', `/dead-letters/${letterId}/replay`));
      await api.buyer(accountId).until(orderId, ['ORDERED']);
    });

    if (release === '986c9e1')
      it('draws its open raffle by the rules of format 1, and its running raffles verify', async () => {
        const open = names.sales['raffle-open']!;
        const drawn = names.sales['raffle-drawn']!;
        const entry = { token: api.buyer().token, body: { itemId: `${open}-1` } };
        const { pseudonym } = expectStatus(200, await api.call('PUT', `/v1/sales/${open}/raffle/entry`, entry));
        expect(pseudonym).toHaveLength(32);
        const sql = new pg.Pool({ connectionString: platform.run.postgres.url });
        try {
          // The entries of the recording end in 2098, and the round comes a minute later.
          await sql.query('UPDATE orders.sale SET entries_close_at_ms = $2 WHERE sale_id = $1', [open, Date.now()]);
          await eventually(async () => {
            await sql.query(`UPDATE orders.raffle SET round = round || '{"atMs": 1}' WHERE sale_id = $1`, [open]);
            await api.admin('operator', 'POST', `/sales/${open}/raffle/draw`, { reason: 'No beacon.' });
            const raffle = expectStatus(200, await api.admin('operator', 'GET', `/sales/${open}/raffle`));
            expect(raffle).toMatchObject({ entries: 4, seed: expect.any(String), items: [{ unpaid: 1 }] });
          }, patience);
        } finally {
          await sql.end();
        }
        for (const id of [open, drawn])
          expect(verdictOn(await exportOf(api, id))).toEqual({ exit: 0, lines: ['verified'] });
      });

    const wonOrder = (sale: string, name: string): Promise<string> =>
      eventually(async () => {
        const request = { token: api.as(name, 'buyer') };
        const entry = expectStatus(200, await api.call('GET', `/v1/sales/${names.sales[sale]}/queue-entry`, request));
        expect(entry.state).toBe('ORDERED');
        return entry.reservationId;
      }, patience);

    /** Cancels a named order, and then that of each winner but the last. @returns the last winner's order */
    async function passOn(sale: string, holder: string, ...winners: string[]): Promise<string> {
      let { accountId, orderId } = names.orders[holder]!;
      for (const next of winners) {
        expectStatus(202, await api.buyer(accountId).cancel(orderId));
        [accountId, orderId] = [next, await wonOrder(sale, next)];
      }
      return orderId;
    }

    if ('wishes' in names.sales)
      it('serves a waiting wish at the total that it was promised', async () => {
        const orderId = await passOn('wishes', 'wish-served', 'wish-waits');
        const order = expectStatus(200, await api.admin('merchant', 'GET', `/orders/${orderId}`));
        expect(order).toMatchObject({ amount: { amount: 250 } });
        const lines = [expect.stringMatching(/^verified(?:, except for the ranks from before an upgrade)?$/)];
        expect(verdictOn(await exportOf(api, names.sales['wishes']!))).toEqual({ exit: 0, lines });
      });

    if ('ranked-waitlist' in names.sales)
      it('gives returned units to its waitlist by rank, not by arrival', async () => {
        const orderId = await passOn('ranked-waitlist', 'ranked-1', 'ranked-2', 'ranked-3', 'ranked-4');
        expect(orderId).toEqual(expect.any(String));
      });

    if ('undrawn-line' in names.sales)
      it('keeps the people who joined a line before its draw', async () => {
        const saleId = names.sales['undrawn-line'];
        const newcomer = { token: api.buyer().token, body: { items: [{ itemId: `${saleId}-1`, quantity: 1 }] } };
        await eventually(async () => {
          expectStatus(200, await api.call('PUT', `/v1/sales/${saleId}/queue-entry`, newcomer));
          expect((await api.call('GET', `/v1/sales/${saleId}/line`)).body).toMatchObject({ draw: null, joined: 3 });
        }, patience);
      });

    if ('queue' in names.sales) {
      it('creates the order of a queue entry whose unit was allocated', async () => {
        const orderId = await wonOrder('queue-allocating', 'queue-allocated');
        expect(await api.buyer('queue-allocated').pay(orderId)).toMatchObject({ id: orderId });
      });

      it('passes a returned unit down its queue by rank', async () => {
        expect(await passOn('queue', 'queue-unseen', 'queue-first', 'queue-second')).toEqual(expect.any(String));
      });
    }

    if ('exclusions' in names.sales) {
      it('skips only the entries whose exclusion is in force', async () => {
        await passOn('exclusions', 'not-excluded', 'exclusion-undone', 'exclusion-pending', 'exclusion-rejected');
        expect(verdictOn(await exportOf(api, names.sales['exclusions']!))).toEqual({ exit: 0, lines: ['verified'] });
      });

      it('settles a household once approved, and recognises a recorded address in a new order', async () => {
        const { saleId, orderId: reviewId } = names.orders['home-held-1']!;
        const { items } = expectStatus(
          200,
          await api.admin('approver', 'GET', `/exclusions?saleId=${saleId}&awaitsApproval=true`),
        );
        const approval = `/sales/${saleId}/exclusions/${items[0].id}/approve`;
        expectStatus(200, await api.admin('approver', 'POST', approval, { change: 'exclude' }));
        const id = await wonOrder('households', 'home-next');
        await api.buyer('home-pending-2').until(names.orders['home-pending-2']!.orderId, ['RELEASED']);

        const buyer = api.buyer('home-next');
        const body = { name: 'Max Muster', lines: ['Feldgasse 4'], postalCode: '10115', city: 'Berlin', country: 'DE' };
        expectStatus(200, await api.call('PUT', `/v1/orders/${id}/recipient`, { token: buyer.token, body }));
        await buyer.pay(id);
        await eventually(async () => {
          const review = expectStatus(200, await api.admin('merchant', 'GET', `/household-reviews/${reviewId}`));
          expect(review.orders).toContainEqual(expect.objectContaining({ id, status: 'held' }));
        }, patience);
      });

      it('charges the price that the merchant has honoured', async () => {
        const orderId = await passOn('edited', 'before-the-edits', 'price-honoured');
        expect((await api.admin('merchant', 'GET', `/orders/${orderId}`)).body).toMatchObject({
          amount: { amount: 250 },
        });
      });

      it('passes on the unseen code of a declined free win', async () => {
        const id = await passOn('free-wins', 'free-unseen', 'free-next');
        expect(await api.buyer('free-next').until(id, ['FULFILLED'])).toMatchObject({ id });
      });

      it("keeps holding an order for the shop's checkout", async () => {
        const { accountId, orderId } = names.orders['winner-in-checkout']!;
        expect((await api.buyer(accountId).cancel(orderId)).status).toBe(409);
      });

      it("gives a parked win the winners' window when it is replayed", async () => {
        const { accountId, orderId } = names.orders['poison-winner']!;
        const { items } = expectStatus(200, await api.admin('operator', 'GET', '/dead-letters?limit=100'));
        const letter = items.find((one: { reservationIds: string[] }) => one.reservationIds.includes(orderId));
        expectStatus(200, await api.admin('operator', 'POST', `/dead-letters/${letter.id}/replay`));
        const { payBy } = await api.buyer(accountId).until(orderId, ['ORDERED']);
        expect(Date.parse(payBy) - Date.now()).toBeGreaterThan(11 * 3_600_000);
      });
    }

    if ('first-come' in names.sales)
      continueSalesOf14({ names, api: () => api, postgresUrl: () => platform.run.postgres.url, passOn });

    if ('own-orders' in names.sales) continueSalesOf20(names, () => api);

    if (release === release14) logInShopCustomers(recording, () => api);

    it('accounts for every unit afterwards', async () => {
      await eventually(
        async () => expect(await api.audit(underWay.saleId)).toMatchObject({ verdict: 'clean' }),
        patience,
      );
    });
  },
);

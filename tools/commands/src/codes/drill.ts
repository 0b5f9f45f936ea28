import { randomUUID } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Gateway } from '@floodgate/cli/gateway/gateway.client.js';
import { fileBody } from '@floodgate/cli/gateway/upload.js';
import { inRedis } from '@floodgate/local-platform/infra/in-servers.js';
import type { RunFile } from '@floodgate/local-platform/supervisor/run-file.js';
import { capture } from '@floodgate/scenario/buyers/capture.js';
import { signedIn, type Caller } from '@floodgate/scenario/caller.js';
import { armSale } from '@floodgate/scenario/make-sale.js';
import { planOf } from '@floodgate/scenario/plan/plan.js';
import { Stage } from '@floodgate/scenario/stage.js';
import { mapAtOnce } from '@floodgate/platform/load';
import { makeCodes } from './make-codes.js';

export interface DrillPlan {
  orders: number;
  /** Deletes all data in Redis when half of the orders are paid. */
  wipeRedis: boolean;
  /** A prefix for every code, so that a test can search for leaked codes. */
  prefix?: string;
}

const buyersAtOnce = 24;
const patienceMs = 180_000;

/** Sells vouchers that have exactly one code each, over the public API, and counts which codes every buyer got. */
export class CodeDrill {
  private readonly stage: Stage;

  constructor(
    run: RunFile,
    private readonly note: (line: string) => void,
  ) {
    this.stage = new Stage(run, planOf([]));
  }

  async play({ orders, wipeRedis, prefix = '' }: DrillPlan) {
    const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-codes-'));
    try {
      const file = path.join(folder, 'codes.csv');
      await makeCodes(orders, file, prefix);
      const { id: saleId, itemId } = await this.makeSale(orders, file);
      const buyers = Array.from({ length: orders }, () => this.as('buyer', `drill-${randomUUID()}`));
      const made = await mapAtOnce(buyers, buyersAtOnce, (buyer) => order(buyer, saleId, itemId));
      this.note(`${made.length} orders are made`);
      const half = Math.floor(made.length / 2);
      await mapAtOnce(made.slice(0, half), buyersAtOnce, (one) => this.pay(one));
      if (wipeRedis) {
        await inRedis(this.stage.run.redis.url, (redis) => redis.flushall());
        this.note('Redis is wiped');
      }
      await mapAtOnce(made.slice(half), buyersAtOnce, (one) => this.pay(one));
      this.note('all are paid');
      const counts = countEnds(await mapAtOnce(made, buyersAtOnce, endOf), file);
      const audit = await this.as('auditor').until(
        'auditSale',
        { path: { id: saleId } },
        ({ settling }) => settling === 0,
      );
      return {
        saleId,
        orders,
        ...counts,
        payments: audit.payments,
        verdict: audit.verdict,
        findings: audit.findings,
      };
    } finally {
      rmSync(folder, { recursive: true, force: true });
      await this.stage.close();
    }
  }

  /** Makes an open sale of one voucher, with the codes of this file. */
  private async makeSale(quota: number, file: string): Promise<{ id: string; itemId: string }> {
    const merchant = this.as('merchant');
    const now = Date.now();
    const price = { amount: 100, currency: 'GBP' };
    const { id, items } = await merchant.call('createSale', {
      body: {
        title: 'Codes drill',
        merchantId: 'drill-merchant',
        mode: 'race',
        firstCome: true,
        opensAt: new Date(now - 1_000).toISOString(),
        closesAt: new Date(now + 3_600_000).toISOString(),
        paymentWindowSeconds: 3_600,
        limits: {},
        challenge: 'none',
        items: [{ skuId: `drill-${now.toString(36)}`, title: 'Voucher', kind: 'voucher', price, quota }],
      },
    });
    const item = { id, itemId: items[0]!.id };
    const connection = { url: new URL(this.stage.run.gatewayUrl), token: merchant.sender.token! };
    const gateway = new Gateway(connection, patienceMs, new AbortController().signal);
    const { added } = await gateway.upload('importCodes', { path: item }, await fileBody(file));
    this.note(`sale ${id}: ${quota} units, ${added} codes`);
    await armSale({ merchant, approver: this.as('approver') }, id);
    return item;
  }

  private async pay({ buyer, id }: Order): Promise<void> {
    const { redirectUrl } = await buyer.call('startPayment', { path: { id }, body: { provider: 'sandbox' } }, 'pay');
    const status = (await capture(this.stage, redirectUrl, patienceMs))?.status;
    if (status !== 202 && status !== 409) throw new Error(`the payment of ${id} got ${status ?? 'no answer'}`);
  }

  private as(role: string, accountId = `drill-${role}`): Caller {
    return signedIn(this.stage, accountId, role, patienceMs);
  }
}

interface Order {
  buyer: Caller;
  id: string;
}

async function order(buyer: Caller, saleId: string, itemId: string): Promise<Order> {
  const { token } = await buyer.call('createEntryToken', { path: { saleId } });
  const body = { entryToken: token, items: [{ itemId, quantity: 1 }] };
  const { reservationId: id } = await buyer.call('createReservation', { path: { saleId }, body }, 'once');
  await reach({ buyer, id }, 'ORDERED');
  return { buyer, id };
}

async function endOf({ buyer, id }: Order) {
  const { state } = await reach({ buyer, id }, 'FULFILLED', 'RELEASED');
  return { state, codes: (await buyer.call('getOrder', { path: { id } })).codes ?? [] };
}

async function reach({ buyer, id }: Order, ...states: string[]) {
  const last = await buyer.until('getReservation', { path: { id } }, ({ state }) => states.includes(state));
  if (!states.includes(last.state)) throw new Error(`${id} stays ${last.state}`);
  return last;
}

function countEnds(ends: Awaited<ReturnType<typeof endOf>>[], file: string) {
  const imported = new Set(readFileSync(file, 'utf8').trim().split('\n').slice(1));
  const shown = ends.flatMap(({ codes }) => codes);
  const fulfilled = ends.filter(({ state }) => state === 'FULFILLED').length;
  return {
    fulfilled,
    /** Codes shown to more than one buyer, and codes shown that were never imported. */
    twice: shown.length - new Set(shown).size,
    invented: shown.filter((code) => !imported.has(code)).length,
  };
}

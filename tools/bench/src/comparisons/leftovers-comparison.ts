import { Admission } from '@floodgate/scenario/buyers/admission.js';
import { codeOf } from '@floodgate/scenario/buyers/http-client.js';
import { Caller } from '@floodgate/scenario/caller.js';
import { logInStaff, waitForOpening, type Staff } from '@floodgate/scenario/make-sale.js';
import { planOf } from '@floodgate/scenario/plan/plan.js';
import { Stage, type StagedSale } from '@floodgate/scenario/stage.js';
import { settledAudit } from '@floodgate/scenario/verdict/records.js';
import { startMeter } from '../measurement.js';
import { addressOf } from '../subjects/subject.js';
import { extraOf, keyFigure, type Comparison } from './comparison.js';

const items = 1_000;
/** Each wants another item, so none of them may ever be told that it is gone. */
const buyers = 20;
const tapEveryMs = 200;
/** Long enough to arm both sessions, and for a session to take leftovers at all. */
const sessionMs = 30_000;
const arrival = 'ms from the opening until the last buyer has a unit';
const finalRefusals = 'final "sold out" answers';

/** Measures how soon a session sells the units that the one before it has left, when one closes as the other opens. */
export const leftovers: Comparison = {
  name: 'leftovers',
  title: `Back-to-back sessions: the leftovers of ${items.toLocaleString('en')} items reach the next one`,
  operation: 'item',
  subjects: ['floodgate'],
  once: true,
  ownVersion: true,
  keyFigures: [
    keyFigure(`${arrival} (target: at most 2,000)`, extraOf('floodgate', arrival)),
    keyFigure(`${finalRefusals} (target: 0)`, extraOf('floodgate', finalRefusals)),
  ],
  async measure({ floodgate }) {
    const stage = new Stage(floodgate.run, planOf([]), {
      addressOf: (buyer) => addressOf(Number(buyer.split('-').at(-1)) || 0),
    });
    const staff = await logInStaff(stage);
    const sale = await secondSession(staff);
    const admission = new Admission(stage, sale, 'none');
    const tokens = await Promise.all(Array.from({ length: buyers }, (_, nth) => admission.tokenOf(`bench-${nth}`)));
    await waitForOpening(stage, sale);
    const used = startMeter(floodgate.roots);
    const taps = await Promise.all(tokens.map((token, nth) => tapUntilReserved(stage, sale, nth, token!)));
    const measured = used();
    const audit = (await settledAudit(stage, sale, staff.auditor))?.verdict ?? 'unknown';
    await staff.operator.call('closeSale', { path: { id: sale.id } });
    await stage.close();
    const extra = {
      [arrival]: Math.max(...taps.map(({ afterMs }) => afterMs)),
      [finalRefusals]: taps.reduce((sum, { final }) => sum + final, 0),
    };
    return { operations: items, ...measured, audit, extra };
  },
};

/** Publishes two sessions that share one stock. Nobody buys in the first. */
async function secondSession({ merchant, approver }: Staff): Promise<StagedSale> {
  const opensAtMs = Date.now() + sessionMs;
  const session = (atMs: number) => ({
    opensAt: new Date(atMs).toISOString(),
    closesAt: new Date(atMs + sessionMs).toISOString(),
  });
  const item = { title: 'Measured', kind: 'goods', price: { amount: 100, currency: 'GBP' }, quota: 1 } as const;
  const draft = await merchant.call('createSale', {
    body: {
      title: 'Bench',
      ...session(opensAtMs),
      firstCome: true,
      challenge: 'none',
      limits: {},
      items: Array.from({ length: items }, (_, nth) => ({ ...item, skuId: `left-${nth}.${opensAtMs}` })),
    },
  });
  const sessions = [session(opensAtMs - sessionMs), session(opensAtMs)];
  const activity = await merchant.call('createActivity', {
    body: { title: 'Bench', copyOf: draft.id, units: 'left', sessions },
  });
  await merchant.call('submitActivity', { path: { id: activity.id } });
  await approver.call('approveActivity', { path: { id: activity.id } });
  const path = { id: activity.sessions[1]!.saleId };
  const second = await merchant.until('getAdminSale', { path }, ({ state }) => state === 'ARMED');
  if (second.state !== 'ARMED')
    throw new Error(`the second session was not armed in time: ${second.armError ?? second.state}`);
  return {
    id: second.id,
    merchant,
    paymentWindowMs: second.paymentWindowSeconds * 1_000,
    isPickup: false,
    opensAtMs,
    items: second.items,
  };
}

/** `afterMs` is infinite if the buyer got no unit before the session closed. */
async function tapUntilReserved(
  stage: Stage,
  sale: StagedSale,
  nth: number,
  entryToken: string,
): Promise<{ afterMs: number; final: number }> {
  const buyer = new Caller(stage, stage.as(`bench-${nth}`));
  const body = { entryToken, items: [{ itemId: sale.items[nth * (items / buyers)]!.id, quantity: 1 }] };
  let final = 0;
  while (Date.now() < sale.opensAtMs + sessionMs) {
    const response = await buyer.send({
      method: 'POST',
      path: `/v1/sales/${sale.id}/reservations`,
      ...buyer.sender,
      key: crypto.randomUUID(),
      body,
    });
    if (response.status === 202) return { afterMs: Date.now() - sale.opensAtMs, final };
    if (codeOf(response) === 'SOLD_OUT' && !response.body.nextUnitsAt) final++;
    await stage.pauses.sleep(tapEveryMs);
  }
  return { afterMs: Infinity, final };
}

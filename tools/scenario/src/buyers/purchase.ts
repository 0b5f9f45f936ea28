import * as shop from '@floodgate/client';
import { requestOf } from '@floodgate/contracts/api';
import type { Caller } from '../caller.js';

import { isPassing, persist } from './persist.js';
import type { HttpResult } from './http-client.js';
import type { Attempt, Purchase } from './history.js';
import { buyerClient } from './buyer-client.js';
import type { Fate } from '../plan/plan.js';
import type { StagedSale, Stage } from '../stage.js';
import { Watch } from './watch.js';

/** How long after its payment window the sweeper may take to end a reservation, crashes included. */
const settleMs = 75_000;

/** Plays the buyers of all reservations of a sale. */
export class Purchases {
  private readonly running: Promise<void>[] = [];

  constructor(
    private readonly stage: Stage,
    private readonly sale: StagedSale,
  ) {}

  /** Call this with each 202. */
  readonly begin = (attempt: Attempt, rid: string): void => {
    if (this.stage.purchases.has(rid)) return; // A replay: the buyer already follows this reservation.
    this.stage.tally.accepted++;
    const { paymentWindowMs, isPickup, merchant } = this.sale;
    this.running.push(purchase(this.stage, attempt, rid, paymentWindowMs, isPickup ? merchant : null));
  };

  /** Resolves when all buyers have finished. */
  async end(): Promise<void> {
    await Promise.all(this.running);
  }
}

/**
 * Plays a buyer after the 202, who follows the reservation, and then pays, declines, cancels, or does not pay in time. Resolves when the
 * buyer has seen a terminal state, or after a generous time limit.
 * @param counter the merchant, if buyers pay when they collect the goods
 */
export async function purchase(
  stage: Stage,
  attempt: Attempt,
  rid: string,
  paymentWindowMs: number,
  counter: Caller | null = null,
): Promise<void> {
  const record: Purchase = {
    rid,
    key: attempt.key,
    buyer: attempt.buyer,
    items: attempt.items,
    shown: [],
    payment: 'none',
    cancelled: false,
    missing: 0,
  };
  stage.purchases.set(rid, record);
  const fate = stage.plan.fateOf(attempt.key);
  const client = buyerClient(stage, record.buyer, fate.byEvents);
  if (fate.name === 'cancel' && fate.early) await cancel(client, record);
  const watch = new Watch(stage, record, client, Date.now() + paymentWindowMs + settleMs);
  const order = await watch.until((shown) => shown.state !== 'QUEUED');
  if (order?.state === 'ORDERED' && !(fate.name === 'cancel' && fate.early))
    await act({ stage, client, record, fate, counter }, order);
  await watch.until((shown) => shown.terminal);
}

interface Scene {
  stage: Stage;
  client: shop.Client;
  record: Purchase;
  fate: Fate;
  counter: Caller | null;
}

async function act(scene: Scene, order: shop.Reservation): Promise<void> {
  const { stage, client, record, fate, counter } = scene;
  await stage.pauses.sleep(fate.thinkMs);
  const untilMs = order.payBy === null ? Date.now() + settleMs : Date.parse(order.payBy);
  if (fate.name === 'cancel') return cancel(client, record);
  if (counter !== null) return fate.name === 'pay' ? collect(scene, counter, untilMs) : undefined;
  if (fate.name === 'lapse' && !fate.early) return;
  const page = await openPayment(client, record);
  if (page !== null && fate.name !== 'lapse') await click(scene, page, untilMs);
}

/** The buyer comes to the shop. Staff confirm the money and the goods in one step. */
async function collect({ stage, record, fate }: Scene, { sender }: Caller, untilMs: number): Promise<void> {
  const [item] = record.items;
  const isShort = fate.lacksUnit && record.items.reduce((sum, { quantity }) => sum + quantity, 0) > 1;
  const body = {
    reference: `till-${record.rid}`,
    ...(isShort && { missing: [{ itemId: item!.itemId, quantity: 1 }] }),
  };
  const { method, url } = requestOf('handOverOrder', { path: { id: record.rid } });
  const call = { method, path: url, ...sender, body };
  record.payment = 'clicked';
  // Only the response tells the till whether it has sold the goods, so it asks on after the time to collect them.
  const response = await persist(() => stage.till.call(call), { pauses: stage.pauses, untilMs: untilMs + settleMs });
  if (response?.status === 200) {
    record.payment = 'captured';
    if (isShort) record.collected = String(response.body['orderId']);
  } else if (response) record.payment = 'turned-away';
}

async function cancel(client: shop.Client, record: Purchase): Promise<void> {
  const result = await shop.cancel(client, record.rid);
  if (result.ok) record.cancelled = true;
  else if (result.code === 'NOT_FOUND') record.missing++;
}

/** The address of the provider's page; null if it is too late, or if there was no response in time. */
async function openPayment(client: shop.Client, record: Purchase): Promise<URL | null> {
  const payment = await shop.pay(client, record.rid, { provider: 'sandbox' });
  if (payment.ok) record.payment = 'opened';
  else record.payment = payment.status === 0 || payment.status >= 500 ? 'unanswered' : 'turned-away';
  return payment.ok ? new URL(payment.value.redirectUrl) : null;
}

async function click({ stage, record, fate }: Scene, page: URL, untilMs: number): Promise<void> {
  const provider = stage.providerAt(page.origin);
  const outcome = fate.name === 'decline' ? 'decline' : 'capture';
  const body = {
    outcome,
    ...(fate.captureDelayMs > 0 && { delayMs: fate.captureDelayMs }),
    ...(fate.repeat > 0 && { repeat: fate.repeat }),
  };
  record.payment = 'clicked';
  let uncertain = false;
  const send = async (): Promise<HttpResult> => {
    const response = await provider.call({
      method: 'POST',
      path: page.pathname + page.search,
      body,
      notAfterMs: untilMs,
    });
    if (isPassing(response) && !(response.kind === 'lost' && response.reached === 'no')) uncertain = true;
    return response;
  };
  const response = await persist(send, { pauses: stage.pauses, untilMs });
  if (response?.status === 202) record.payment = outcome === 'capture' ? 'captured' : 'declined';
  else if (response && !uncertain) record.payment = 'turned-away';
}

import { capture } from '@floodgate/scenario/buyers/capture.js';
import { Admission } from '@floodgate/scenario/buyers/admission.js';
import { codeOf } from '@floodgate/scenario/buyers/http-client.js';
import { Caller } from '@floodgate/scenario/caller.js';
import type { Stage, StagedSale } from '@floodgate/scenario/stage.js';

export const paidWithinMs = 60_000;
/** The shortest pause between attempts that the rate limit per buyer allows. */
export const pollMs = 200;

/** Reserves one unit of the first item. @returns the reservation's id */
export async function grab(
  stage: Stage,
  sale: Pick<StagedSale, 'id' | 'items'>,
  buyer: string,
  entry = new Admission(stage, sale, 'none'),
): Promise<string> {
  const body = {
    entryToken: (await entry.tokenOf(buyer)) ?? 'none',
    items: [{ itemId: sale.items[0]!.id, quantity: 1 }],
  };
  const caller = new Caller(stage, stage.as(buyer));
  return (await caller.call('createReservation', { path: { saleId: sale.id }, body }, 'first')).reservationId;
}

/** Buys a unit and pays it at the sandbox provider. */
export async function buyAndPay(stage: Stage, sale: StagedSale, entry: Admission, buyer: string): Promise<void> {
  await pay(stage, buyer, await grab(stage, sale, buyer, entry));
}

/** Pays an order at the sandbox provider. */
export async function pay(stage: Stage, buyer: string, id: string): Promise<void> {
  const input = { path: { id }, body: { provider: 'sandbox' } };
  const start = () => new Caller(stage, stage.as(buyer)).request('startPayment', input, 'pay');
  // Until the order service has processed the reservation, there is no order to pay.
  const payment = await stage.pauses.poll(start, ({ body }) => body['state'] !== 'QUEUED', { everyMs: pollMs });
  if (payment.status !== 201) throw new Error(`a payment was answered ${payment.status} ${codeOf(payment)}`);
  await capture(stage, String(payment.body['redirectUrl']), paidWithinMs);
}

import { Entry } from '@floodgate/scenario/buyers/entry.js';
import { codeOf } from '@floodgate/scenario/buyers/http-client.js';
import { persist } from '@floodgate/scenario/buyers/persist.js';
import { ask } from '@floodgate/scenario/make-sale.js';
import type { Stage, StagedSale } from '@floodgate/scenario/stage.js';

export const paidWithinMs = 60_000;
/** The shortest pause between attempts that the rate limit per buyer allows. */
export const pollMs = 200;

/** Asks for one unit of the first item. */
export async function grab(
  stage: Stage,
  sale: StagedSale,
  buyer: string,
  entry = new Entry(stage, sale, 'none'),
): ReturnType<typeof ask> {
  const entryToken = await entry.tokenOf(buyer);
  return ask(stage, {
    method: 'POST',
    path: `/v1/sales/${sale.id}/reservations`,
    ...stage.as(buyer),
    key: 'first',
    body: { entryToken, items: [{ itemId: sale.items[0]!.id, quantity: 1 }] },
  });
}

/** Buys a unit and pays it at the sandbox provider. */
export async function buyAndPay(stage: Stage, sale: StagedSale, entry: Entry, buyer: string): Promise<void> {
  const { status, body } = await grab(stage, sale, buyer, entry);
  if (status !== 202) throw new Error(`a reservation was answered ${status}`);
  const rid = String(body['reservationId']);
  const path = `/v1/orders/${rid}/payments`;
  const start = () =>
    ask(stage, { method: 'POST', path, ...stage.as(buyer), key: 'pay', body: { provider: 'sandbox' } });
  let payment = await start();
  // Until the order service has processed the reservation, there is no order to pay.
  while (payment.body['state'] === 'QUEUED' && !stage.pauses.stopped) {
    await stage.pauses.sleep(pollMs);
    payment = await start();
  }
  if (payment.status !== 201) throw new Error(`a payment was answered ${payment.status} ${codeOf(payment)}`);
  const page = new URL(String(payment.body['redirectUrl']));
  const capture = { method: 'POST', path: page.pathname + page.search, body: { outcome: 'capture' } } as const;
  const provider = stage.providerAt(page.origin);
  await persist(() => provider.call(capture), { pauses: stage.pauses, untilMs: Date.now() + paidWithinMs });
}

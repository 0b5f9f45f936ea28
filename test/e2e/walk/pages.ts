import type { ProviderName } from '../../support/payments/dashboards.js';
import { exchange } from './caller.js';
import type { Scene } from './purchase.js';
import { awaited, demand } from './waiting.js';

// The providers' pages, as buyers use them.

export type Button = 'capture' | 'decline';

/** A page or a QR code that a buyer has in front of them. */
export interface Page {
  readonly provider: ProviderName;
  readonly url: string;
}

/** `reference`: the id of the payment in the provider's statement. A wallet may have several for one payment of ours. */
export interface Pressed {
  readonly provider: ProviderName;
  readonly reference: string;
  readonly state: string;
}

/** Chooses a provider on our payment page. Null: the payment has ended, or the provider shows no page. */
export async function openPage(
  scene: Scene,
  paymentId: string,
  provider: ProviderName,
  device: 'computer' | 'phone',
): Promise<Page | null> {
  const { caller } = scene;
  const choice = { at: [paymentId], body: { provider, device } };
  const { way, replacedBy } = (await caller.send(null, 'usePaymentPage', choice)).body;
  // If the response to a change of the provider was lost, the page follows the new payment, and the buyer chooses again.
  if (replacedBy) return openPage(scene, replacedBy, provider, device);
  if (!way) return null;
  if (provider !== 'alipay') return { provider, url: way.text ?? way.url };
  // Alipay's own page shows the code. It makes the trade only when the buyer scans it.
  return caller.until(async () => {
    const { status, headers } = await exchange(way.url, { redirect: 'manual' });
    awaited(status < 500, "Alipay's page answers", `${status}`);
    const url = headers.get('location');
    return url === null ? null : { provider, url };
  });
}

/** Waits until the platform has heard of a decline. Until then, a new start answers with the declined payment. */
export function awaitEnd({ caller }: Scene, paymentId: string): Promise<void> {
  return caller.until(async () => {
    const { state } = (await caller.send(null, 'usePaymentPage', { at: [paymentId], body: {} })).body;
    awaited(state !== 'open', 'a declined payment ends', paymentId);
  });
}

/** The buyer scans Alipay's code, and does not pay yet. */
export async function scan({ caller }: Scene, { url }: Page): Promise<void> {
  await caller.until(() => exchange(url, {}));
}

/** Null: the page can no longer be paid. */
export async function press({ caller, stripe }: Scene, page: Page | null, outcome: Button): Promise<Pressed | null> {
  if (!page) return null;
  const { provider, url } = page;
  const atSandbox = async (): Promise<{ paymentId: string; state: string } | null> => {
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ outcome }) };
    const { status, body } = await caller.until(() => exchange(url, init));
    demand(status === 202 || status === 409, "the provider's page answers", `${status}`);
    return status === 202 ? body : null;
  };
  const response = provider === 'stripe' ? stripe.press(url, outcome) : await atSandbox();
  return response && { provider, reference: response.paymentId, state: response.state };
}

export const hasTaken = (pressed: Pressed | null): pressed is Pressed =>
  pressed?.state === 'captured' || pressed?.state === 'refunded';

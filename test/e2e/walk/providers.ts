import { secretsOf } from '../../support/platform.js';
import { Sandbox, type BookedPayment } from '../../support/sandbox.js';
import { exchange, type Caller, type Stage } from './caller.js';
import { awaited, demand } from './waiting.js';

export const providerNames = ['sandbox', 'sandbox-2', 'alipay', 'wechat-pay'] as const;
export type ProviderName = (typeof providerNames)[number];

/** The payment providers: their pages for buyers, their dashboards for merchants, and their own books. */
export class Providers {
  private readonly sandboxes: Record<'sandbox' | 'sandbox-2', Sandbox>;

  constructor({ platform }: Stage) {
    const { sandboxApiKey } = secretsOf(platform);
    this.sandboxes = {
      sandbox: new Sandbox(platform.run.sandboxPayment.url, sandboxApiKey),
      'sandbox-2': new Sandbox(platform.run.secondSandboxPayment!.url, sandboxApiKey),
    };
  }

  /** Presses a button on the page of a started payment. Returns the state of the payment there, or `over` if it has no page. */
  async press(caller: Caller, payment: Record<string, string>, outcome: 'capture' | 'decline'): Promise<string> {
    const url = payment['provider']!.startsWith('sandbox') ? payment['redirectUrl'] : await walletPage(caller, payment);
    if (!url) return 'over';
    const init = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify({ outcome }) };
    const { status, body } = await caller.until(() => exchange(url, init));
    demand(status === 202 || status === 409, "the provider's page answers", `${status}`);
    return status === 202 ? body.state : 'over';
  }

  /** False: nothing was left to return. */
  refund(provider: 'sandbox' | 'sandbox-2', paymentId: string, refundId: string, amount: number): Promise<boolean> {
    return this.sandboxes[provider].refund(paymentId, refundId, amount);
  }

  /** The payments of a sale that have taken money. */
  async book(saleId: string): Promise<BookedPayment[]> {
    const books = await Promise.all(Object.values(this.sandboxes).map((sandbox) => sandbox.book(saleId)));
    return books.flat().filter(({ state }) => state === 'captured' || state === 'refunded');
  }
}

async function walletPage(caller: Caller, { paymentId, provider }: Record<string, string>): Promise<string | null> {
  const { body } = await caller.send(null, 'usePaymentPage', {
    at: [paymentId!],
    body: { provider, device: 'computer' },
  });
  if (!body.way) return null;
  if (provider === 'wechat-pay') return body.way.text;
  // Alipay makes the trade when the browser comes.
  return caller.until(async () => {
    const { status, headers } = await exchange(body.way.url, { redirect: 'manual' });
    awaited(status < 500, "Alipay's page answers", `${status}`);
    return headers.get('location');
  });
}

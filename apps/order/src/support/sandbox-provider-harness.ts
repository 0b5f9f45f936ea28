import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { ResponseOf } from '@floodgate/contracts';
import { AppProcess, CallbackReceiver, freePort } from '@floodgate/platform/testing';
import { OrderHarness } from './order-harness.js';

const apiKey = 'the API key of the shop';
export const webhookSecret = 'the secret of the callbacks';

/** The order service and the sandbox provider's own process. The test takes the gateway's place between them. */
export class SandboxProviderHarness {
  private constructor(
    readonly order: OrderHarness,
    readonly sandbox: AppProcess,
    /** Receives the provider's callbacks; it answers 200 and drops them unless the test sets `response`. */
    readonly gateway: CallbackReceiver,
    readonly callbackUrl: string,
    private readonly folder: string,
  ) {}

  static async start(): Promise<SandboxProviderHarness> {
    const folder = await mkdtemp(path.join(tmpdir(), 'sandbox-book-'));
    const gateway = new CallbackReceiver();
    const port = await freePort();
    const callbackUrl = await gateway.start();
    const [sandbox, order] = await Promise.all([
      AppProcess.start('sandbox-payment', {
        PORT: String(port),
        BOOK_FILE: path.join(folder, 'book.db'),
        SANDBOX_API_KEY: apiKey,
        SANDBOX_WEBHOOK_SECRET: webhookSecret,
      }),
      OrderHarness.start({ url: `http://127.0.0.1:${port}`, apiKey, webhookSecret, callbackUrl }),
    ]);
    return new SandboxProviderHarness(order, sandbox, gateway, callbackUrl, folder);
  }

  async stop(): Promise<void> {
    await this.order.stop();
    await this.sandbox.stop();
    await this.gateway.stop();
    await rm(this.folder, { recursive: true, force: true });
  }

  /** Forwards a callback to the order service, as the gateway does. */
  forward(signature: string, body: Buffer): Promise<ResponseOf<'payment-notice'>> {
    return this.order.service.client.request('payment-notice', {
      provider: 'sandbox',
      headers: { 'x-signature': signature },
      body: body.toString('base64'),
    });
  }
}

/** The HTTP status that the gateway answers to the provider. */
export const statusOf = (response: ResponseOf<'payment-notice'>): number =>
  response.ok ? 200 : ({ BAD_SIGNATURE: 401, INVALID_REQUEST: 400 }[response.code as string] ?? 500);

/** Decides a payment on the provider's page. Returns the HTTP status. */
export async function decide(paymentUrl: string, decision: object): Promise<number> {
  const response = await fetch(paymentUrl, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(decision),
  });
  return response.status;
}

import { expect, it } from '@jest/globals';
import { randomBytes } from 'node:crypto';
import { expectStatus, type Api } from '../../support/api.js';
import { eventually } from '../../support/eventually.js';
import { secretsOf } from '../../support/platform.js';
import type { Surroundings } from './surroundings.js';

const draw = (): string => randomBytes(24).toString('base64url');
const patiently = { timeoutMs: 60_000 };

type Holder = keyof Surroundings['settings'];

/**
 * Changes the sandbox provider's secrets in the steps of docs/runbooks/procedures/rotate-secrets.md. The drill
 * `containers` changes all others.
 */
export function rotationTests(world: () => Surroundings): void {
  it('after each step, a payment that began before it and a new one are both recorded', async () => {
    const { api, platform, settings } = world();
    const { sandboxApiKey: oldKey, sandboxWebhook: oldSecret } = secretsOf(platform);
    const newKey = draw();
    const newSecret = draw();
    const steps: [Holder, Record<string, string>][] = [
      ['sandbox-payment', { SANDBOX_API_KEY: `${oldKey},${newKey}` }],
      ['order', { SANDBOX_API_KEY: newKey, SANDBOX_WEBHOOK_SECRET: `${oldSecret},${newSecret}` }],
      ['sandbox-payment', { SANDBOX_API_KEY: newKey, SANDBOX_WEBHOOK_SECRET: newSecret }],
      ['order', { SANDBOX_WEBHOOK_SECRET: newSecret }],
    ];
    const sale = await api.armedSale([{ quota: 2 * steps.length }]);
    for (const [holder, changes] of steps) {
      const finishEarlier = await beginPayment(api, sale);
      Object.assign(settings[holder], changes);
      await restart(holder);
      const finishLater = await beginPayment(api, sale);
      await Promise.all([finishEarlier(), finishLater()]);
    }
    await eventually(async () =>
      expect(await api.audit(sale.id)).toMatchObject({ verdict: 'clean', payments: { captured: 2 * steps.length } }),
    );
  });

  async function restart(holder: Holder): Promise<void> {
    const pidNow = (): number => {
      const { services, sandboxPayment } = world().platform.run;
      return holder === 'order' ? services.find(({ name }) => name === holder)!.pid : sandboxPayment.pid;
    };
    const before = pidNow();
    process.kill(before, 'SIGTERM');
    await eventually(() => expect([0, before]).not.toContain(pidNow()), patiently);
  }
}

/**
 * @returns a function that pays, and waits until the order is paid. It gives up before the order service asks the
 * provider about a new payment, so only an accepted webhook lets it pass
 */
async function beginPayment(api: Api, sale: Awaited<ReturnType<Api['armedSale']>>): Promise<() => Promise<void>> {
  const buyer = api.buyer();
  const reserved = await buyer.reserve(sale.id, [{ itemId: sale.items[0]!.id, quantity: 1 }]);
  const { reservationId } = expectStatus(202, reserved);
  await buyer.until(reservationId, ['ORDERED'], patiently.timeoutMs);
  // A process that has just started may not answer yet.
  const { redirectUrl } = await eventually(async () => {
    const { status, body } = await buyer.startPayment(reservationId, 'k');
    expect([200, 201]).toContain(status);
    return body;
  }, patiently);
  return async () => {
    expect(await buyer.settle(redirectUrl, { outcome: 'capture' })).toBe(202);
    await buyer.until(reservationId, ['PAID']);
  };
}

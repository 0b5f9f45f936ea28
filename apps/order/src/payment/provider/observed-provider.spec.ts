import { ProviderBusyError, ProviderUnavailableError } from '@floodgate/payment-providers';
import { FakeProvider } from '@floodgate/payment-providers/testing';
import { metrics } from '@floodgate/platform';
import { expect, it, jest } from '@jest/globals';
import { observed } from './observed-provider.js';

const payment = {
  paymentId: 'pay-1',
  orderId: `Sale.${'a'.repeat(22)}`,
  amount: { amount: 250, currency: 'GBP' },
  returnUrl: null,
  expiresAtMs: 0,
};

/** The number of timed calls by operation. */
async function callsOf(provider: string): Promise<Record<string, number>> {
  const text = await metrics.getSingleMetricAsString('floodgate_provider_call_seconds');
  const counts = text.matchAll(new RegExp(`_count\\{provider="${provider}",operation="(.+)"\\} (\\d+)`, 'g'));
  return Object.fromEntries([...counts].map(([, operation, count]) => [operation!, Number(count)]));
}

it("each operation is timed once, whichever of the adapter's own methods it uses", async () => {
  const provider = observed(new FakeProvider('once'));
  expect(provider).toBeInstanceOf(FakeProvider);
  expect(await callsOf('once')).toMatchObject({ open: 0, read: 0, close: 0, refund: 0 });
  expect(await provider.close(payment)).toMatchObject({ state: 'closed' });
  expect(await provider.money(payment.paymentId)).toMatchObject({ captured: 0 });
  await provider.dispute(payment.paymentId);
  expect(Object.entries(await callsOf('once')).filter(([, count]) => count > 0)).toEqual([
    ['read', 1],
    ['close', 1],
  ]);
});

it('a failed call is timed, but not one that the rate limit prevented', async () => {
  const adapter = new FakeProvider('failing');
  jest.spyOn(adapter, 'open').mockRejectedValue(new ProviderBusyError('used up', 1_000));
  adapter.away = true;
  const provider = observed(adapter);
  await expect(provider.open(payment)).rejects.toThrow(ProviderBusyError);
  await expect(provider.read(payment.paymentId)).rejects.toThrow(ProviderUnavailableError);
  expect(await callsOf('failing')).toMatchObject({ open: 0, read: 1 });
});

import { eventually } from '@floodgate/platform/testing';
import { expect, it } from '@jest/globals';
import { PaymentWebhookHandler } from './payment-webhook-handler.js';

it('handles the webhooks of four lanes of a sale at a time, and those of another sale beside them', async () => {
  const begun: string[] = [];
  const commit = Promise.withResolvers<string[]>();
  const lanes = { handle: (saleId: string, lane: number) => (begun.push(`${saleId}${lane}`), commit.promise) };
  const findAll = async (ids: string[]) => ids.map(([saleId, lane]) => ({ provider: 'sandbox', saleId, lane }));
  const unused = null as never;
  const handler = new PaymentWebhookHandler(unused, lanes as never, unused, unused, { findAll } as never);

  const paymentIds = ['A0', 'A1', 'A2', 'A3', 'A4', 'A5', 'B0'];
  const outcomes = Promise.all(paymentIds.map((paymentId) => handler.handle('sandbox', { paymentId } as never)));
  await eventually(() => expect(begun).toContain('B0'));
  expect(begun).toEqual(['A0', 'A1', 'A2', 'A3', 'B0']);
  commit.resolve(['mark-paid']);
  expect(await outcomes).toEqual(paymentIds.map(() => 'mark-paid'));
});

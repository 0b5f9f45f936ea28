import { OutboundClient } from '@floodgate/platform';
import { CallbackReceiver } from '@floodgate/platform/testing';
import { afterAll, expect, it } from '@jest/globals';
import type { Callback } from './dialect.js';
import { FloodgateDialect } from './floodgate-dialect.js';

const receiver = new CallbackReceiver();
afterAll(() => receiver.stop());

it('a partner accepts a callback by its status, however long the body is', async () => {
  receiver.text = 'x'.repeat(100_000);
  const url = await receiver.start();
  const callback: Callback = {
    url,
    secrets: ['secret'],
    clientKey: null,
    isResult: true,
    order: { id: '7' } as Callback['order'],
  };
  const callBack = () => new FloodgateDialect().callBack(callback, new OutboundClient({ reach: 'any' }));
  await expect(callBack()).resolves.toBeUndefined();
  receiver.answer = async () => 500;
  await expect(callBack()).rejects.toThrow('status 500');
});

import { expect, it } from '@jest/globals';
import { getRecipient, setRecipient } from './recipient.js';
import { problem, scriptedClient } from './testing/scripted-client.js';

it('stores and reads who gets an order, also after a lost response', async () => {
  let recipient: object | null = null;
  let isDown = true;
  const { client } = scriptedClient(({ method, body }) => {
    if (method === 'PUT' && isDown) {
      isDown = false;
      return problem(503, 'UNAVAILABLE');
    }
    if (method === 'PUT') recipient = body as object;
    return { orderId: 'S.1', asked: 'contact', mayChange: true, recipient };
  });
  const ann = { name: 'Ann', phone: '01067' };
  expect(await setRecipient(client, 'S.1', ann)).toMatchObject({ ok: true });
  expect(await getRecipient(client, 'S.1')).toMatchObject({ value: { recipient: ann } });
});

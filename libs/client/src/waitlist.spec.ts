import { expect, it } from '@jest/globals';
import { problem, scriptedClient } from './testing/scripted-client.js';
import { getWish, makeWish, removeWish } from './waitlist.js';

it('makes, reads and removes the waitlist entry of a buyer', async () => {
  let waitlistEntry: object | null = null;
  let isDown = true;
  const { client, sent } = scriptedClient(({ method, body }) => {
    if (method === 'POST' && isDown) {
      isDown = false;
      return problem(503, 'UNAVAILABLE');
    }
    if (method === 'POST') waitlistEntry = { state: 'WAITING', place: 1, ...body };
    if (method === 'DELETE') waitlistEntry = null;
    return method === 'DELETE' ? new Response(null, { status: 204 }) : (waitlistEntry ?? problem(404, 'NOT_FOUND'));
  });
  const items = [{ itemId: 'S1-1', quantity: 1 }];
  expect(await getWish(client, 'S1')).toEqual({ ok: true, value: null });
  expect(await makeWish(client, 'S1', items)).toEqual({ ok: true, value: { state: 'WAITING', place: 1, items } });
  expect(await getWish(client, 'S1')).toMatchObject({ ok: true, value: { place: 1 } });
  expect(await removeWish(client, 'S1')).toEqual({ ok: true, value: null });
  expect(sent.map(({ method, path }) => `${method} ${path}`)).toEqual(
    ['GET', 'POST', 'POST', 'GET', 'DELETE'].map((method) => `${method} /v1/sales/S1/wishes`),
  );
});

it('a wish gets an entry token if the sale has a challenge', async () => {
  const { client } = scriptedClient(({ path, body }) => {
    if (path.endsWith('/entry-token')) return { token: 't' };
    return body.entryToken
      ? { state: 'WAITING' }
      : problem(403, 'NOT_ELIGIBLE', { reason: 'waitlist-needs-entry-token' });
  });
  expect(await makeWish(client, 'S1', [{ itemId: 'I1', quantity: 1 }])).toMatchObject({ ok: true });
});

import { gunzipSync } from 'node:zlib';
import { expect, it } from '@jest/globals';
import { fastify } from 'fastify';
import { cachedFor } from '../http/caching.js';
import { sendTagged, tagged } from './tagged-response.js';

const long = tagged({ titles: Array.from({ length: 100 }, (_, at) => `Winter lights ${at}`) });
const forAll = cachedFor(1);

async function get(response: typeof long, cached: Record<string, string>, headers: Record<string, string>) {
  const server = fastify();
  server.get('/', (_request, reply) => void sendTagged({ reply }, response, cached));
  const got = await server.inject({ url: '/', headers });
  await server.close();
  return got;
}

it('a long answer for everybody is compressed if the client accepts gzip', async () => {
  const got = await get(long, forAll, { 'accept-encoding': 'br, gzip' });
  expect(got.headers).toMatchObject({ 'content-encoding': 'gzip', vary: 'accept-encoding' });
  expect(got.rawPayload.length).toBeLessThan(long.text.length / 3);
  expect(gunzipSync(got.rawPayload).toString()).toBe(long.text);
  const kept = await get(long, forAll, { 'accept-encoding': 'gzip', 'if-none-match': long.etag });
  expect([kept.statusCode, kept.body, kept.headers['content-encoding']]).toEqual([304, '', undefined]);
});

it.each([
  ['if the client does not accept gzip', long, forAll, 'gzip;q=0, br'],
  ['if it is short', tagged({ a: 1 }), forAll, 'gzip'],
  ['if it is for one buyer', long, { 'cache-control': 'private, no-store' }, 'gzip'],
])('a response is not compressed %s', async (_, response, cached, accepted) => {
  const got = await get(response, cached, { 'accept-encoding': accepted });
  expect([got.headers['content-encoding'], got.body]).toEqual([undefined, response.text]);
});

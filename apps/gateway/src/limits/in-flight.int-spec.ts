import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { eventually } from '@floodgate/platform/testing';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import { connect, type AddressInfo } from 'node:net';
import type { Switches } from '../switches/switches.js';
import { InFlight, inFlightGauge } from './in-flight.js';

const inFlight = new InFlight({ values: { 'in-flight.reads-max': 1_000 } } as unknown as Switches);
const responses: ServerResponse[] = [];
const server = createServer((_, response) => {
  expect(inFlight.enter('reads', response)).toBeNull();
  responses.push(response);
});
const inFlightCount = async (): Promise<number> =>
  (await inFlightGauge.get()).values.find(({ labels }) => labels['class'] === 'reads')!.value;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterAll(() => {
  server.close();
});

/** Opens this many requests on one connection. None of them is answered. */
async function request(times: number) {
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  socket.on('error', () => undefined).write('GET / HTTP/1.1\r\nhost: x\r\n\r\n'.repeat(times));
  await eventually(() => expect(responses).toHaveLength(times));
  expect(await inFlightCount()).toBe(times);
  return socket;
}

it.each([
  [
    'its client disconnects',
    (socket: ReturnType<typeof connect>) => {
      socket.destroy();
    },
  ],
  [
    'it is answered',
    (socket: ReturnType<typeof connect>) => {
      socket.resume();
      for (const response of responses) response.end();
    },
  ],
])('a request counts until %s, also one that waits behind others on its connection', async (_, end) => {
  const socket = await request(20);
  end(socket);
  await eventually(async () => expect(await inFlightCount()).toBe(0));
  socket.destroy();
  responses.length = 0;
});

it('a request whose client disconnected before it was counted does not count', async () => {
  const socket = await request(1);
  const [response] = responses as [ServerResponse];
  socket.destroy();
  await eventually(async () => expect(await inFlightCount()).toBe(0));
  expect(inFlight.enter('reads', response)).toBeNull();
  expect(await inFlightCount()).toBe(0);
});

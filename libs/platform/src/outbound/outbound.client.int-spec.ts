import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { createServer, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { eventually } from '../support/eventually.js';
import { OutboundClient, OutboundFailedError, OutboundRefusedError, type OutboundOptions } from './outbound.client.js';

describe('a call', () => {
  const servers: Server[] = [];
  afterEach(async () => {
    for (const server of servers.splice(0)) {
      server.closeAllConnections();
      await new Promise((resolve) => {
        server.close(resolve);
      });
    }
  });

  async function serve(
    respond: (response: ServerResponse) => void,
    host = '127.0.0.1',
    port = 0,
  ): Promise<{ port: number; calls: string[] }> {
    const calls: string[] = [];
    const server = createServer((request, response) => {
      calls.push(`${request.method} ${request.url} ${request.headers.host}`);
      request.resume();
      respond(response);
    });
    servers.push(server);
    await new Promise<void>((resolve) => {
      server.listen(port, host, resolve);
    });
    return { port: (server.address() as AddressInfo).port, calls };
  }
  const to = (options: Partial<OutboundOptions> = {}) =>
    new OutboundClient({ reach: 'any', resolve: async () => ['127.0.0.1'], ...options });

  it('in a session shares one lookup and reuses connections, until the session is closed', async () => {
    const sockets = new Set<Socket>();
    const { port, calls } = await serve((response) => {
      sockets.add(response.socket!);
      response.end('ok');
    });
    const resolve = jest.fn(async () => ['127.0.0.1']);
    const session = to({ resolve }).open(`http://shop.example:${port}/`);
    for (let wave = 0; wave < 4; wave++) await Promise.all([1, 2, 3].map(() => session.request({ method: 'POST' })));
    expect([calls.length, sockets.size, resolve.mock.calls.length]).toEqual([12, 3, 1]);
    session.close();
    await eventually(() => expect([...sockets].filter(({ destroyed }) => !destroyed)).toHaveLength(0));
  });

  it('in a session is refused each time if the address is not allowed', async () => {
    const { port, calls } = await serve((response) => response.end());
    const session = to({ isAllowed: () => false }).open(`http://shop.example:${port}/`);
    for (let nth = 0; nth < 2; nth++) await expect(session.request({})).rejects.toThrow(OutboundRefusedError);
    expect(calls).toEqual([]);
  });

  it('goes to the address that was checked, even if the name changes its address', async () => {
    const good = await serve((response) => response.end('good'));
    const evil = await serve((response) => response.end('evil'), '127.0.0.2', good.port);
    const responses = ['127.0.0.1', '127.0.0.2', '127.0.0.2'];
    const lookups: string[] = [];
    // Any address but the second is "public" here, so that the check passes for the first response only.
    const client = to({
      resolve: async (host) => {
        lookups.push(host);
        return [responses[lookups.length - 1]!];
      },
      isAllowed: (address) => address !== '127.0.0.2',
    });
    const response = await client.request(`http://rebinding.example:${good.port}/hook?a=b`, {
      method: 'POST',
      body: '{}',
    });
    expect([response.status, response.body.toString(), lookups]).toEqual([200, 'good', ['rebinding.example']]);
    expect([good.calls, evil.calls]).toEqual([[`POST /hook?a=b rebinding.example:${good.port}`], []]);
    await expect(client.request(`http://rebinding.example:${good.port}/`)).rejects.toThrow(OutboundRefusedError);
    expect(evil.calls).toEqual([]);
  });

  it('does not follow a redirect', async () => {
    const target = await serve((response) => response.end('inside'));
    const { port } = await serve((response) =>
      response.writeHead(302, { location: `http://127.0.0.1:${target.port}/` }).end(),
    );
    expect((await to().request(`http://shop.example:${port}/`)).status).toBe(302);
    expect(target.calls).toEqual([]);
  });

  it('reads a response only up to its limit', async () => {
    const { port } = await serve((response) => response.end('x'.repeat(1_000)));
    expect((await to({ bytesMax: 1_000 }).request(`http://shop.example:${port}/`)).body).toHaveLength(1_000);
    await expect(to({ bytesMax: 999 }).request(`http://shop.example:${port}/`)).rejects.toThrow(/more than 999 bytes/);
  });

  it.each<[string, (response: ServerResponse) => void]>([
    ['never answered', () => undefined],
    [
      'answered without end',
      (response) => {
        response.write('x');
      },
    ],
    [
      'broken off',
      (response) => {
        response.destroy();
      },
    ],
  ])('that is %s fails', async (_, response) => {
    const { port } = await serve(response);
    await expect(to({ timeoutMs: 300 }).request(`http://shop.example:${port}/`)).rejects.toThrow(OutboundFailedError);
  });

  it.each<[string, (response: ServerResponse) => void]>([
    ['long', (response) => void response.write('x'.repeat(1_000_000))],
    ['never sent', (response) => response.flushHeaders()],
    ['without end', (response) => void response.write('x')],
    ['broken off', (response) => void response.write('x', () => response.destroy())],
  ])('that needs only the status gets it with a body that is %s, and closes its connection', async (_, respond) => {
    let isClosed = false;
    const { port } = await serve((response) => {
      response.on('close', () => (isClosed = true));
      respond(response.writeHead(202));
    });
    // Longer than the test may take, so the call must not wait for its time-out.
    const client = to({ timeoutMs: 600_000 });
    const call = client.request(`http://shop.example:${port}/`, { isStatusEnough: true });
    await Promise.all([call, eventually(() => expect(isClosed).toBe(true))]);
    const { status, body } = await call;
    expect([status, body.toString()]).toEqual([202, expect.stringMatching(/^x{0,1024}$/)]);
  });

  it('fails if the lookup of its name never ends', async () => {
    await expect(
      to({ timeoutMs: 50, resolve: () => new Promise(() => undefined) }).request('http://shop.example/'),
    ).rejects.toThrow(/in time/);
  });
});

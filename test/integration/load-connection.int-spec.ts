import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { afterEach, describe, expect, it } from '@jest/globals';
import { LoadConnection } from '@floodgate/platform/load';
import { makeCertificate } from '../support/servers/tls-front.js';

const servers: Server[] = [];
afterEach(() => {
  for (const server of servers.splice(0)) {
    server.closeAllConnections();
    server.close();
  }
});

async function start(server: Server, protocol: string): Promise<URL> {
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return new URL(`${protocol}://127.0.0.1:${(server.address() as AddressInfo).port}`);
}

const get = (connection: LoadConnection, name: string): Promise<[status: number, body: string]> =>
  new Promise((resolve) => {
    connection.send(`GET /${name} HTTP/1.1\r\nhost: here\r\n\r\n`, (status, response) =>
      resolve([status, response.toString().split('\r\n\r\n')[1] ?? '']),
    );
  });

/** Pipelines the requests on one connection. */
function request(origin: URL, ...paths: string[]): Promise<[status: number, body: string][]> {
  const connection = new LoadConnection(origin);
  return Promise.all(paths.map((name) => get(connection, name))).finally(() => connection.close());
}

/** Without a length, Node sends the body in chunks. */
const inChunks: RequestListener = ({ url }, response) => {
  response.write(`{"path":`);
  setImmediate(() => response.end(`"${url}"}`));
};

describe('a connection of virtual buyers', () => {
  it('joins a response that comes in chunks', async () => {
    const origin = await start(createServer(inChunks), 'http');
    expect(await request(origin, 'a', 'b')).toEqual([
      [200, '{"path":"/a"}'],
      [200, '{"path":"/b"}'],
    ]);
  });

  it('splits responses that share a packet, reports unanswered requests as lost, and reconnects', async () => {
    const twoResponses = 'HTTP/1.1 202 X\r\nContent-Length: 1\r\n\r\naHTTP/1.1 204 X\r\n\r\n';
    const server = createServer(({ url, socket }, response) => {
      if (url === '/c') socket.end(twoResponses);
      if (url === '/d') response.end('d');
    });
    const connection = new LoadConnection(await start(server, 'http'));
    expect(await Promise.all(['a', 'b', 'c'].map((name) => get(connection, name)))).toEqual([
      [202, 'a'],
      [204, ''],
      [0, ''],
    ]);
    expect(await get(connection, 'd')).toEqual([200, 'd']);
    expect(connection.underWay).toBe(0);
  });

  it('speaks https, with servers whose certificate is trusted', async () => {
    const folder = mkdtempSync(path.join(tmpdir(), 'floodgate-load-'));
    const trusted = getCACertificates('default');
    try {
      const certificate = makeCertificate(folder);
      const origin = await start(createTlsServer(certificate, inChunks), 'https');
      expect(await request(origin, 'a')).toEqual([[0, '']]);
      setDefaultCACertificates([...trusted, certificate.cert.toString()]);
      expect(await request(origin, 'a')).toEqual([[200, '{"path":"/a"}']]);
    } finally {
      setDefaultCACertificates(trusted);
      rmSync(folder, { recursive: true });
    }
  });
});

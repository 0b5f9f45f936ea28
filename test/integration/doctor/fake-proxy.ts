import { once } from 'node:events';
import { request, type IncomingHttpHeaders, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';

/** The address from which a sound proxy calls the gateway. */
export const trustedAddress = '127.0.0.2';

const sound = {
  /** The address from which it calls the gateway. */
  from: trustedAddress,
  addsClientAddress: true,
  buffers: false,
  /** How often it repeats a response from its cache, by path. A count needs no waiting, as a time would. */
  repeats: { '/v1/sales': 1 } as Record<string, number>,
  /** Replace the headers of a response from the cache. */
  cachedHeaders: {},
  bodyBytesMax: 6_000_000,
  /** It answers itself, as the site of somebody else would. */
  isStranger: false,
};

/** A reverse proxy with TLS on loopback, with the usual mistakes as settings. */
export class FakeProxy {
  settings = { ...sound };
  /** The `Authorization` headers that have arrived. */
  readonly tokens: string[] = [];
  private readonly copies = new Map<string, { headers: IncomingHttpHeaders; body: Promise<Buffer>; left: number }>();
  private readonly server: Server;

  constructor(
    private readonly gatewayUrl: string,
    certificate: { key: Buffer; cert: Buffer },
  ) {
    this.server = createServer(certificate, (incoming, response) => this.forward(incoming, response));
    // Like nginx, it judges an announced length at once.
    this.server.on('checkContinue', ({ headers }: IncomingMessage, response: ServerResponse) => {
      if (Number(headers['content-length']) > this.settings.bodyBytesMax) response.writeHead(413).end();
      else response.writeContinue();
    });
  }

  /** @returns its address */
  async start(): Promise<string> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    return `https://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  repair(): void {
    this.settings = { ...sound };
    this.tokens.length = 0;
    this.copies.clear();
  }

  stop(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private forward(incoming: IncomingMessage, response: ServerResponse): void {
    const { from, addsClientAddress, buffers, bodyBytesMax, isStranger, repeats, cachedHeaders } = this.settings;
    const { method, url = '', socket } = incoming;
    const headers = { ...incoming.headers };
    if (headers.authorization) this.tokens.push(headers.authorization);
    if (isStranger) return void response.end('<h1>Welcome</h1>');
    if (Number(headers['content-length']) > bodyBytesMax)
      return void incoming.resume().once('end', () => response.writeHead(413).end('<h1>Too large</h1>'));
    const copy = this.copies.get(url);
    if (copy && copy.left-- > 0)
      return void copy.body.then((body) => response.writeHead(200, { ...copy.headers, ...cachedHeaders }).end(body));
    if (addsClientAddress)
      headers['x-forwarded-for'] = [headers['x-forwarded-for'] ?? [], socket.remoteAddress!].flat().join(', ');
    const options = { method, headers, localAddress: from, agent: false };
    const outgoing = request(new URL(url, this.gatewayUrl), options, (result) => {
      response.writeHead(result.statusCode!, result.headers);
      const left = repeats[url] ?? 0;
      if (!buffers && left === 0) return void result.pipe(response);
      const body = buffer(result);
      this.copies.set(url, { headers: result.headers, body, left });
      void body.then((bytes) => response.end(bytes));
    });
    response.once('close', () => outgoing.destroy());
    incoming.pipe(outgoing.on('error', () => response.destroy()));
  }
}

import { once } from 'node:events';
import { request, type IncomingMessage, type ServerResponse } from 'node:http';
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
  bodyBytesMax: 6_000_000,
  /** It answers itself, as the site of somebody else would. */
  isStranger: false,
};

/** A reverse proxy with TLS on loopback, with the usual mistakes as settings. */
export class FakeProxy {
  settings = { ...sound };
  /** The `Authorization` headers that have arrived. */
  readonly tokens: string[] = [];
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
  }

  stop(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private forward(incoming: IncomingMessage, response: ServerResponse): void {
    const { from, addsClientAddress, buffers, bodyBytesMax, isStranger } = this.settings;
    const { method, url = '', socket } = incoming;
    const headers = { ...incoming.headers };
    if (headers.authorization) this.tokens.push(headers.authorization);
    if (isStranger) return void response.end('<h1>Welcome</h1>');
    if (Number(headers['content-length']) > bodyBytesMax)
      return void incoming.resume().once('end', () => response.writeHead(413).end('<h1>Too large</h1>'));
    if (addsClientAddress)
      headers['x-forwarded-for'] = [headers['x-forwarded-for'] ?? [], socket.remoteAddress!].flat().join(', ');
    const options = { method, headers, localAddress: from, agent: false };
    const outgoing = request(new URL(url, this.gatewayUrl), options, (result) => {
      response.writeHead(result.statusCode!, result.headers);
      if (buffers) void buffer(result).then((body) => response.end(body));
      else result.pipe(response);
    });
    response.once('close', () => outgoing.destroy());
    incoming.pipe(outgoing.on('error', () => response.destroy()));
  }
}

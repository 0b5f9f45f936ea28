import { once } from 'node:events';
import type { RequestListener, Server } from 'node:http';
import { createServer, type AddressInfo } from 'node:net';
import { accept, type RequestOf, type LaneUpdate, type SaleDocument } from '@floodgate/contracts';
import { BlockList, RequestClient, SeparateObjects, Shutdown, warmUpMaxMs } from '@floodgate/platform';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { gatewayModule } from '../app.module.js';
import { SaleCache } from '../sale-cache/sale-cache.js';
import { SaleCatalogue } from '../sale-cache/sale-catalogue.js';
import type { GatewayConfig } from '../config.js';
import { EntryTokens } from '../admission/entry-token.js';
import { issueJwt, JwtVerifier } from '../identity/jwt.js';
import { EndedLogins } from '../identity/logout/ended-logins.js';
import { ClientAddresses } from '../limits/client-address.js';
import { ResponseWriter } from '../direct/response-writer.js';
import { RushListener } from '../server/rush-listener.js';
import { Switches } from '../switches/switches.js';
import { sendWarmUp, type WarmUpRequest } from './warm-up-client.js';

/** Enough buyers to keep each account and address below its rate limit. */
const buyers = 1_000;
const hourMs = 3_600_000;
/** Signs the tokens of the warm-up. Only the objects that the warm-up creates accept them. */
const secret = 'only the warm-up uses this secret, and no service accepts it';

/**
 * Sends reservations through the service's own HTTP server, over a port that only this machine reaches. A fake
 * answers instead of seckill. So every function from the socket to the response is compiled before the first buyer comes.
 * Another server would not do: the compiler discards code as soon as it meets objects of another shape.
 */
export async function warmUpGateway(
  app: NestFastifyApplication,
  config: GatewayConfig,
  maxMs: number = warmUpMaxMs('production'),
): Promise<void> {
  const endedLogins = new EndedLogins();
  endedLogins.isLoaded = true;
  const objects = new SeparateObjects(gatewayModule(config), [
    [RequestClient, { request }],
    [Shutdown, new Shutdown()],
    [ClientAddresses, new ClientAddresses(['127.0.0.0/8'])],
    [JwtVerifier, new JwtVerifier({ secrets: [secret], endedLogins })],
  ]);
  const nowMs = Date.now();
  const sale = received(saleAt(nowMs));
  objects.get(SaleCatalogue).approved(sale);
  objects.get(BlockList).version = 0;
  objects.get(Switches).isLoaded = true;
  const saleCache = objects.get(SaleCache);
  saleCache.applyWhole({ atMs: nowMs, lanes: [received(laneOf(sale, nowMs))] }, saleCache.gapCount);
  await app.getHttpAdapter().getInstance().ready();
  const http = app.getHttpServer();
  const port = createServer({ allowHalfOpen: true, noDelay: true }, (socket) => http.emit('connection', socket));
  port.listen(0, '127.0.0.1');
  await once(port, 'listening');
  const restore = keepListeners(http, ['request', 'connection']);
  try {
    objects.get(RushListener).listen(http);
    // The HTTP server does not listen yet, and would end each connection after its first response.
    objects.get(ResponseWriter).server = port;
    await sendWarmUp((port.address() as AddressInfo).port, maxMs, requestsFor(sale, objects));
  } finally {
    port.close();
    restore();
  }
}

function keepListeners(server: Server, events: readonly string[]): () => void {
  const kept = events.map((event) => [event, server.listeners(event) as RequestListener[]] as const);
  return () => {
    for (const [event, listeners] of kept) {
      server.removeAllListeners(event);
      for (const listener of listeners) server.on(event, listener);
    }
  };
}

/** Mostly reservations. The others are refused by Fastify, whose requests and answers have other shapes. */
function requestsFor(sale: SaleDocument, objects: SeparateObjects): (nth: number) => WarmUpRequest {
  const nowMs = Date.now();
  const entries = objects.get(EntryTokens);
  const requests = Array.from({ length: buyers }, (_, nth) => {
    const accountId = `buyer-${nth}`;
    const token = issueJwt(secret, { accountId, roles: ['buyer'] }, nowMs, nowMs + hourMs);
    const entryToken = entries.issue({ saleId: sale.saleId, accountId, notBeforeMs: 0, expiresMs: nowMs + hourMs });
    const body = JSON.stringify({ entryToken, items: [{ itemId: sale.items[0]!.itemId, quantity: 1 }] });
    const from = `host: 127.0.0.1\r\nx-forwarded-for: 198.18.${nth >> 8}.${nth & 255}\r\n`;
    return (key: string): string =>
      `POST /v1/sales/${sale.saleId}/reservations HTTP/1.1\r\n${from}authorization: Bearer ${token}\r\ncontent-type: application/json\r\nidempotency-key: ${key}\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
  });
  const unknown = issueJwt(`not ${secret}`, { accountId: 'nobody', roles: ['buyer'] }, nowMs, nowMs + hourMs);
  return (nth) =>
    nth % 20 === 0
      ? {
          bytes: `GET /v1/reservations/WarmUp.none HTTP/1.1\r\nhost: 127.0.0.1\r\nauthorization: Bearer ${unknown}\r\n\r\n`,
          status: 401,
        }
      : { bytes: requests[nth % buyers]!(`key-${nth}`), status: 202 };
}

/** A copy as it would arrive in a message. The compiler treats an object that was read from JSON as another shape. */
const received = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

/** Admits all attempts, and drops their tally, which the gateway wants stored some seconds later. */
const request = (name: string, body: RequestOf<'reserve'>): Promise<unknown> =>
  Promise.resolve(name === 'reserve' ? received(admitAll(body)) : accept(null));

let number = 0;
const admitAll = ({ attempts }: RequestOf<'reserve'>) => ({
  results: attempts.map(() => ({ word: 'reserved', number: ++number, reservedAtMs: Date.now() })),
});

const laneOf = ({ saleId, version, items }: SaleDocument, atMs: number): LaneUpdate => ({
  saleId,
  lane: 0,
  epoch: 1,
  version,
  state: 'ARMED',
  selling: true,
  atMs,
  whole: true,
  items: items.map(({ itemId, quota }) => [itemId, quota, 0]),
  admittedFrom: 0,
  admitted: [],
});

/** Has its fields in the order in which promotion sends them. */
function saleAt(nowMs: number): SaleDocument {
  return {
    saleId: 'WarmUp',
    version: 1,
    state: 'ARMED',
    title: '',
    merchantId: 'nobody',
    mode: 'race',
    opensAtMs: nowMs - hourMs,
    closesAtMs: nowMs + hourMs,
    paymentWindowMs: hourMs,
    latePayment: 'refund',
    afterDecline: 'release',
    limits: { perAccount: null, perIp: null, attemptsPerMinute: null },
    challenge: 'none',
    currency: 'GBP',
    ridSecret: '00'.repeat(16),
    lanes: 1,
    personRule: 'mailbox',
    audience: null,
    items: [
      {
        itemId: 'WarmUp-1',
        skuId: 'warm-up',
        title: '',
        imageUrl: null,
        kind: 'goods',
        price: 1,
        listPrice: null,
        quota: 1_000_000,
        perAccount: null,
      },
    ],
  };
}

import { setTimeout as pause } from 'node:timers/promises';

import { isFailure, LoadConnection, VirtualBuyer, type BuyerRequest } from '@floodgate/platform/load';
import { signToken } from '@floodgate/scenario/buyers/sign-token.js';
import type { BenchSale } from '../subjects/bench-sale.js';
import { addressOf } from '../subjects/subject.js';

const retryAfterMs = 250;
/** Half the life of an entry token. */
const patienceSeconds = 60;

/** The buyers of one sale. Each sends one request until it is answered, over connections that are spread evenly across the gateways. */
export class Rush {
  /** The responses to the last `send`, by status. */
  answers: Record<string, number> = {};
  private readonly connections: LoadConnection[];
  private buyers = 0;

  constructor(
    private readonly bench: BenchSale,
    gatewayUrls: readonly string[],
    connectionsPerGateway: number,
    private readonly signal: AbortSignal,
  ) {
    this.connections = Array.from(
      { length: gatewayUrls.length * connectionsPerGateway },
      (_, nth) => new LoadConnection(new URL(gatewayUrls[nth % gatewayUrls.length]!)),
    );
  }

  /** The queue entries of new buyers. */
  async entries(count: number): Promise<string[]> {
    await Promise.all(this.connections.map((connection) => connection.connect()));
    return this.newBuyers(count).map((buyer) => buyer.enter());
  }

  /** The reservations of new buyers. It fetches their entry tokens now, as their pages do while they wait for the opening. */
  async taps(count: number): Promise<string[]> {
    const buyers = this.newBuyers(count);
    const taps: string[] = [];
    const requests = buyers.map((buyer) => buyer.takeEntryToken());
    await this.send(requests, Infinity, (nth, response) => {
      const token = /"token":"([^"]+)"/.exec(response.toString('latin1'))?.[1];
      if (token) taps.push(buyers[nth]!.reserve(token));
    });
    this.signal.throwIfAborted();
    if (taps.length < count) throw new Error(`not every buyer got an entry token: ${JSON.stringify(this.answers)}`);
    return taps;
  }

  /** Ends when all requests are answered or the time is up, without waiting for those under way. @returns how many were answered */
  async send(
    requests: readonly string[],
    seconds: number,
    onAnswer?: (nth: number, response: Buffer) => void,
  ): Promise<number> {
    const answers: Rush['answers'] = {};
    const waiting = requests.entries();
    const over = new AbortController();
    const signal = AbortSignal.any([this.signal, over.signal]);
    let answered = 0;
    const sendInTurn = async (connection: LoadConnection): Promise<void> => {
      for (const [nth, request] of waiting)
        for (;;) {
          if (signal.aborted) return;
          const [status, response] = await exchange(connection, request);
          answers[status] = (answers[status] ?? 0) + 1;
          if (!isFailure(status) && status !== 429) {
            answered++;
            onAnswer?.(nth, response);
            break;
          }
          await pause(retryAfterMs);
        }
    };
    const timeUp = pause(Math.min(seconds, patienceSeconds) * 1_000, undefined, { signal }).catch(() => undefined);
    await Promise.race([Promise.all(this.connections.map(sendInTurn)), timeUp]);
    over.abort();
    this.answers = { ...answers };
    return answered;
  }

  close(): void {
    for (const connection of this.connections) connection.close();
  }

  private newBuyers(count: number): VirtualBuyer<string>[] {
    const { stage, sale } = this.bench;
    const items = [{ itemId: sale.items[0]!.id, quantity: 1 }];
    return Array.from({ length: count }, () => {
      const nth = this.buyers++;
      const token = signToken(stage.run.jwtSecret, `${sale.id}-${nth}`, ['buyer']);
      return new VirtualBuyer(bytesOf, { saleId: sale.id, items, token, from: addressOf(nth) });
    });
  }
}

const exchange = (connection: LoadConnection, request: string): Promise<[status: number, response: Buffer]> =>
  new Promise((resolve) => {
    connection.send(request, (...result) => resolve(result));
  });

function bytesOf({ method, path, token, from, key, body }: BuyerRequest): string {
  const content = JSON.stringify(body);
  return [
    `${method} ${path} HTTP/1.1`,
    'host: 127.0.0.1',
    `authorization: Bearer ${token}`,
    `x-forwarded-for: ${from}`,
    ...(key ? [`idempotency-key: ${key}`] : []),
    'content-type: application/json',
    `content-length: ${content.length}`,
    '',
    content,
  ].join('\r\n');
}

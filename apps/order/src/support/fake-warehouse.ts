import { createHmac, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { LocalServer } from '@floodgate/platform/testing';

/**
 * `well`: answers. `down`: breaks the connection. `lost`: processes the request and breaks the connection. `silent`:
 * never answers. `failing`: answers 500. `nonsense`: sends an invalid answer.
 */
export type WarehouseMood = 'well' | 'down' | 'lost' | 'silent' | 'failing' | 'nonsense';

export interface Operation {
  kind: 'take' | 'put-back';
  merchantId: string;
  skuId: string;
  /** The units that the warehouse granted, or took back. */
  units: number;
}

/** A warehouse over HTTP that remembers its operations by id. */
export class FakeWarehouse extends LocalServer {
  mood: WarehouseMood = 'well';
  readonly stock = new Map<string, number>();
  readonly operations = new Map<string, Operation>();
  /** Requests per SKU, including those without a response. */
  readonly asked = new Map<string, number>();

  constructor(private readonly secret: string) {
    super();
  }

  async start(): Promise<string> {
    await this.listen();
    return `${this.origin}/v1`;
  }

  /** Units of a SKU that the warehouse has granted and not received back. */
  out(skuId: string): number {
    return [...this.operations.values()].reduce(
      (sum, { kind, skuId: sku, units }) => sum + (sku !== skuId ? 0 : kind === 'take' ? units : -units),
      0,
    );
  }

  operationsOf(skuId: string): Operation[] {
    return [...this.operations.values()].filter((operation) => operation.skuId === skuId);
  }

  protected serve(request: IncomingMessage, content: Buffer, response: ServerResponse): void {
    const body = content.toString();
    const id = request.url?.split('/').at(-1) ?? '';
    if (!this.signed(request, id, body)) return void response.writeHead(401).end();
    const { skuId } = JSON.parse(body) as Operation;
    this.asked.set(skuId, (this.asked.get(skuId) ?? 0) + 1);
    if (this.mood === 'silent') return;
    if (this.mood === 'down') return void request.socket.destroy();
    if (this.mood === 'failing') return void response.writeHead(500).end();
    const units = this.mood === 'nonsense' ? 1e9 : this.carryOut(id, body);
    if (this.mood === 'lost') return void request.socket.destroy();
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ operationId: id, units }));
  }

  private carryOut(id: string, body: string): number {
    const known = this.operations.get(id);
    if (known) return known.units;
    const { kind, merchantId, skuId, units } = JSON.parse(body) as Operation;
    const has = this.stock.get(skuId) ?? 0;
    const moved = kind === 'take' ? Math.min(units, has) : units;
    this.stock.set(skuId, has + (kind === 'take' ? -moved : moved));
    this.operations.set(id, { kind, merchantId, skuId, units: moved });
    return moved;
  }

  private signed(request: IncomingMessage, id: string, body: string): boolean {
    const [, seconds, signature] = /^t=(\d+),v1=([0-9a-f]{64})$/.exec(String(request.headers['x-signature'])) ?? [];
    const expected = createHmac('sha256', this.secret).update(`${seconds}.${id}.${body}`).digest('hex');
    return signature !== undefined && timingSafeEqual(Buffer.from(signature), Buffer.from(expected));
  }
}

import { hash32, type AttemptResult, type LaneUpdate, type SaleDocument } from '@floodgate/contracts';
import { callOperation, type Given, type Got } from './contract.js';
import { aLane, bearer, startGateway, type Gateway } from './gateway-fixture.js';
import { FakeClient } from './fake.client.js';

export const buyer = 'buyer-1';
export const buyerHash = hash32(buyer);
export const codeOf = ({ status, json }: Got): [number, string] => [status, json.code];

/** A gateway with a fake for seckill, and a buyer who reserves. */
export class ReservationFixture {
  private constructor(
    readonly gateway: Gateway,
    readonly client: FakeClient,
  ) {}

  static async start(start = startGateway): Promise<ReservationFixture> {
    const client = new FakeClient().on('get-sale', () => ({ ok: false, code: 'NOT_FOUND', detail: 'no such sale' }));
    return new ReservationFixture(await start(client), client);
  }

  /** Gives the gateway a sale, and the lane that seckill would send. @param lane null if the sale is not in Redis */
  publish(sale: SaleDocument, lane: Partial<LaneUpdate> | null = {}): SaleDocument {
    const { catalogue, saleCache } = this.gateway;
    catalogue.approved(sale);
    saleCache.applyWhole({ atMs: Date.now(), lanes: lane ? [aLane(sale, lane)] : [] }, saleCache.gapCount);
    return sale;
  }

  /** Gives the gateway only the clock and the sale, so that it must ask seckill. */
  publishWithoutStockUpdate(sale: SaleDocument): SaleDocument {
    this.gateway.catalogue.approved(sale);
    this.gateway.clock.see(Date.now());
    return sale;
  }

  /** Sets the result that seckill gives to each attempt. */
  decide(result: AttemptResult): void {
    this.client.on('reserve', ({ attempts }) => ({ results: attempts.map(() => result) }));
  }

  entryToken(saleId: string, expiresInMs = 60_000, accountId = buyer): string {
    const { entryTokens, clock } = this.gateway;
    return entryTokens.issue({ saleId, accountId, notBeforeMs: 0, expiresMs: clock.nowOrLocalMs() + expiresInMs });
  }

  reserve(sale: SaleDocument, changes: Given = {}): Promise<Got> {
    const body = { entryToken: this.entryToken(sale.saleId), items: [{ itemId: `${sale.saleId}-1`, quantity: 1 }] };
    return callOperation(this.gateway.app, 'createReservation', {
      path: { saleId: sale.saleId },
      body,
      ...changes,
      headers: { ...bearer(buyer, 'buyer'), 'idempotency-key': 'key-1', ...changes.headers },
    });
  }
}

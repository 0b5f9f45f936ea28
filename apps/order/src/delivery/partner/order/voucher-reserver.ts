import { packItems, type Attempt, type AttemptResult, type View } from '@floodgate/contracts';
import {
  Batchers,
  Database,
  InfrastructureError,
  RequestClient,
  RequestError,
  type LaneKey,
} from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { unlessDown } from '../../../common/unless-down.js';
import { SellingGate } from '../../../purchase/gate/selling-gate.js';
import { itemsWithArrivingLeftovers } from '../../../stock/sale/leftovers-sql.js';
import type { VoucherPlace } from './partner-order.js';
import { SaleAudiences } from './sale-audiences.js';

/** `held`: the unit is reserved, and its order is being created. `unknown`: repeat the attempt. */
export type Reserved = 'held' | 'unknown' | View.PartnerReason;

const timeoutMs = 2_000;
/** After this time, seckill ignores the request. A late reservation ends unpaid, or a repeated attempt finds it. */
const goodForMs = 10_000;
const together = { sizeMax: 256, batchesInFlightMax: 2, gathers: true };

const meanings = {
  reserved: 'held',
  replayed: 'held',
  'sold-out': 'SOLD_OUT',
  'limit-reached': 'LIMIT_REACHED',
  'not-open': 'SALE_NOT_OPEN',
  paused: 'SALE_PAUSED',
  ended: 'SALE_ENDED',
  'item-not-found': 'ITEM_NOT_FOUND',
  'key-reused': 'UNAVAILABLE',
  gated: 'SALE_PAUSED',
  overloaded: 'unknown',
  unavailable: 'unknown',
  'outcome-unknown': 'unknown',
  // Only attempts with a place in a waiting line get these.
  waits: 'unknown',
} as const satisfies Record<AttemptResult['word'], Reserved>;

/** Reserves vouchers through the same request as any buyer, many in one message. */
@Injectable()
export class VoucherReserver {
  private readonly lanes = new Batchers((lane: LaneKey, attempts: Attempt[]) => this.send(lane, attempts), together);

  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
    private readonly gate: SellingGate,
    private readonly audiences: SaleAudiences,
  ) {}

  /** @param isPaid the buyer has paid, so the sale's window and a pause do not apply, and a stop only delays the order */
  async reserve({ saleId, lane, itemId, accountId }: VoucherPlace, rid: string, isPaid: boolean): Promise<Reserved> {
    const verdict = await this.gate.check('partner', { accountId }, isPaid ? 'allocation' : 'admission');
    if (verdict === 'unknown' || (verdict === 'stopped' && isPaid)) return 'unknown';
    // A stored order keeps its sale, and reserves there again when its pre-order was refused or has expired.
    const hasAudience = await unlessDown(this.audiences.hasAudience(saleId));
    if (hasAudience === null) return 'unknown';
    if (hasAudience) return 'ITEM_NOT_FOUND';
    const admitted = isPaid ? 'readmitted' : 'clear';
    const items = packItems([{ itemId, quantity: 1 }]);
    return this.lanes.request([saleId, lane], {
      rid,
      accountId,
      ipHash: '',
      // Seckill applies the refusal, because it may have accepted this reservation before the stop.
      gate: verdict ? 'not-eligible' : admitted,
      items,
    });
  }

  private async send([saleId, lane]: LaneKey, attempts: Attempt[]): Promise<Reserved[]> {
    try {
      const batch = { saleId, lane, deadlineAtMs: Date.now() + goodForMs, attempts };
      const { results } = await this.client.request('reserve', batch, { timeoutMs });
      if (!results.some(({ word }) => word === 'sold-out')) return results.map(({ word }) => meanings[word]);
      // A refusal is final for the partner, so the order waits for leftovers that are on their way.
      const arriving = await unlessDown(itemsWithArrivingLeftovers(this.database, saleId));
      return results.map(({ word, itemId = '' }) =>
        word === 'sold-out' && (!arriving || arriving.has(itemId)) ? 'unknown' : meanings[word],
      );
    } catch (error) {
      if (error instanceof RequestError || error instanceof InfrastructureError) return attempts.map(() => 'unknown');
      throw error;
    }
  }
}

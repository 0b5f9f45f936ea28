import { itemTerms, rehearsalDrawMs, rehearsalId, rehearsedTerms, saleTerms } from '@floodgate/contracts';
import { idOfItem, type Sale } from '../sale/sale.js';
import { lanesFor } from '../sale/sale-lanes.js';

/** The time that is planned for arming the copy. Usually it takes less than two seconds. */
const armMs = 8_000;
/** How many buyers can join the line per millisecond. Even a small platform is faster, so all buyers have joined before the draw. */
const joinsPerMs = 1.5;
/** How many entries the draw ranks per millisecond on a small platform. A large draw lasts beyond the opening. */
const ranksPerMs = 5;

export interface RehearsalPlan {
  accountId: string;
  buyers: number;
  seconds: number;
  nowMs: number;
  lanesMax: number;
}

/**
 * The copy of a sale for a rehearsal: the same lanes, and the terms by their rules for rehearsals. It has its own SKUs, so it takes no real
 * stock.
 * @param random letters and digits
 */
export function copySale(sale: Sale, random: string, secretHex: string, plan: RehearsalPlan): Sale {
  const { accountId, buyers, seconds, nowMs, lanesMax } = plan;
  const { activity: _activity, copiedFrom: _copied, drawTerms: _draw, edits: _edits, ...original } = sale;
  const id = rehearsalId(random);
  const opensAtMs = nowMs + armMs + Math.ceil(buyers / joinsPerMs) + rehearsalDrawMs;
  return {
    ...original,
    ...rehearsedTerms(saleTerms, sale),
    id,
    reference: undefined,
    state: 'APPROVED',
    version: 1,
    opensAtMs,
    closesAtMs: opensAtMs + Math.max(0, Math.ceil(buyers / ranksPerMs) - rehearsalDrawMs) + seconds * 1_000,
    items: sale.items.map(({ stockVersion: _stock, priceFromMs: _price, wavesAddedAtMs: _times, ...item }) => ({
      ...item,
      ...rehearsedTerms(itemTerms, item),
      skuId: idOfItem({ id }, item),
    })),
    formerItems: [],
    editedBy: accountId,
    submittedBy: accountId,
    approvedBy: accountId,
    armError: null,
    rejectionReason: null,
    neverOpened: false,
    proposal: null,
    archived: false,
    remainingStock: null,
    stockOf: null,
    takenStock: null,
    ridSecret: secretHex,
    lanes: sale.approvedBy === null ? lanesFor(sale, lanesMax) : sale.lanes,
    createdAtMs: nowMs,
    updatedAtMs: nowMs,
  };
}

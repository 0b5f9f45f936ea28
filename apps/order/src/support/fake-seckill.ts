import { accept, refuse, stockAccount, type ResponseOf, type RequestOf, type RedisRow } from '@floodgate/contracts';
import { Answers, Consume, type DeliveryOf } from '@floodgate/platform';
import { Controller } from '@nestjs/common';

interface FakeLane {
  allotments: Map<string, number>;
  rows: Map<string, RedisRow>;
  relayLength: number;
  /** Absent: 1. */
  epoch?: number;
  /** Redis's clock hasn't reached the close yet. */
  mayAdmit?: boolean;
  versions?: Map<string, number>;
  /** The response to `hold-take-back` is lost: before the units are held, or afterwards. */
  holding?: 'lost-before' | 'lost-after';
}

/**
 * The data that seckill would have of each sale, with one lane per sale. Sync messages update it, and a test can change
 * it.
 */
export const fakeLanes = new Map<string, FakeLane>();

/** A fake for seckill, with a map instead of Redis. Applies rows and allotments by version. */
@Controller()
export class FakeSeckill {
  @Consume('seckill.sync-stock')
  async sync(messages: DeliveryOf<'seckill.sync-stock'>[]): Promise<void> {
    for (const {
      body: { saleId, rows, allotments = [] },
    } of messages) {
      const lane = fakeLanes.get(saleId);
      for (const { itemId, allotment, version } of allotments) {
        if (!lane || version <= (lane.versions?.get(itemId) ?? 0)) continue;
        lane.allotments.set(itemId, allotment);
        (lane.versions ??= new Map()).set(itemId, version);
      }
      for (const row of rows) if (row.version > (lane?.rows.get(row.rid)?.version ?? 0)) lane?.rows.set(row.rid, row);
    }
  }

  @Answers('hold-take-back')
  hold({ saleId, rid, itemId, quantity }: RequestOf<'hold-take-back'>): ResponseOf<'hold-take-back'> {
    const lane = fakeLanes.get(saleId);
    if (!lane) return { result: { word: 'unavailable' } };
    if (lane.holding === 'lost-before') return { result: { word: 'outcome-unknown' } };
    const known = lane.rows.get(rid);
    const admission = { number: known?.number ?? lane.rows.size + 1, reservedAtMs: known?.reservedAtMs ?? Date.now() };
    const remaining = (lane.allotments.get(itemId) ?? 0) - heldOf(lane, itemId);
    if (known && known.items[0]?.quantity !== quantity) return { result: { word: 'key-reused' } };
    if (!known && remaining < quantity) return { result: { word: 'sold-out', itemId, remaining, mayReturn: false } };
    if (!known)
      lane.rows.set(rid, {
        rid,
        accountId: stockAccount,
        ipHash: '',
        items: [{ itemId, quantity }],
        ...admission,
        version: 0,
        holds: true,
        settled: false,
      });
    return {
      result:
        lane.holding === 'lost-after'
          ? { word: 'outcome-unknown' }
          : { word: known ? 'replayed' : 'reserved', ...admission },
    };
  }

  @Answers('audit-lane')
  auditLane({ saleId }: RequestOf<'audit-lane'>): ResponseOf<'audit-lane'> {
    const lane = fakeLanes.get(saleId);
    if (!lane) return refuse('NOT_FOUND', 'lane-not-found');
    const stock = [...lane.allotments].map(([itemId, allotment]) => ({
      itemId,
      available: allotment - heldOf(lane, itemId),
      unsettled: 0,
    }));
    return accept({
      epoch: lane.epoch ?? 1,
      selling: true,
      mayAdmit: lane.mayAdmit ?? false,
      stock,
      relayLength: lane.relayLength,
      reservations: lane.rows.size,
    });
  }

  @Answers('count-free-units')
  countFreeUnits({ saleIds }: RequestOf<'count-free-units'>): ResponseOf<'count-free-units'> {
    return accept(
      saleIds.flatMap((saleId) => {
        const lane = fakeLanes.get(saleId);
        if (!lane) return [];
        const units = [...lane.allotments].map(([itemId, allotment]) => allotment - heldOf(lane, itemId));
        return [{ saleId, units: units.reduce((sum, free) => sum + free, 0) }];
      }),
    );
  }

  @Answers('remove-sale')
  remove({ saleId }: RequestOf<'remove-sale'>): ResponseOf<'remove-sale'> {
    fakeLanes.delete(saleId);
    return accept(null);
  }

  /** Returns two pages; the second repeats a row, as a Redis scan can. */
  @Answers('list-holds')
  listHolds({ saleId, cursor }: RequestOf<'list-holds'>): ResponseOf<'list-holds'> {
    const rows = [...(fakeLanes.get(saleId)?.rows.values() ?? [])];
    return accept(cursor === '0' ? { rows: rows.slice(0, 2), cursor: '7' } : { rows: rows.slice(1), cursor: null });
  }
}

const heldOf = (lane: FakeLane, itemId: string): number =>
  [...lane.rows.values()]
    .filter((row) => row.holds)
    .flatMap((row) => row.items)
    .reduce((sum, item) => sum + (item.itemId === itemId ? item.quantity : 0), 0);

import {
  unitsAtOpening,
  type SaleDocument,
  type QueueSnapshot,
  type QueueStatusState,
  type QueueStatusView,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { LaneSnapshot } from '../../sale-cache/lane-snapshot.js';
import { nextUnits } from '../../sale-cache/next-units.js';
import { publicState } from '../../sale-cache/sale-window.js';
import { demandOf, seedHashOf, type DrawView } from '../../sale-cache/queue-snapshots.js';

/** The speed is shown only after it has been measured for this long. */
const speedAfterMs = 15_000;

interface LineFacts {
  document: SaleDocument;
  snapshot: QueueSnapshot | undefined;
  draw: DrawView | null;
  lanes: readonly LaneSnapshot[];
  drawAtMs: number;
  nowMs: number;
}

/** The waiting line as the public API shows it. */
export function lineView({ document, snapshot, draw, lanes, drawAtMs, nowMs }: LineFacts) {
  const units = unitsOf(document, lanes);
  const state = stateOf({ document, snapshot, lanes, nowMs }, units);
  const measured = (snapshot?.movedMs ?? nowMs - document.opensAtMs) >= speedAfterMs;
  return {
    saleId: document.saleId,
    at: isoTime(nowMs),
    state,
    drawAt: isoTime(drawAtMs),
    opensAt: isoTime(document.opensAtMs),
    joined: snapshot?.joined ?? 0,
    seedHash: seedHashOf(document),
    beacon: snapshot?.beacon
      ? { chain: snapshot.beacon.chain, round: snapshot.beacon.round, at: isoTime(snapshot.beacon.atMs) }
      : null,
    digest: draw?.digest ?? snapshot?.digest ?? null,
    draw,
    // The first numbers are called a little before the opening, but nobody can buy yet.
    counter: snapshot && nowMs >= document.opensAtMs ? snapshot.counter : 0,
    validFrom: 1,
    last: snapshot?.last ?? 0,
    perSecond: snapshot && measured ? snapshot.perSecond : null,
    unitsPerNumber: snapshot?.unitsPerNumber ?? 1,
    unitsLeft: units.left,
    unitsUnpaid: units.unpaid,
    nextUnitsAt: state === 'over' ? undefined : nextUnits(document, nowMs),
  };
}

/** The waiting line as operators see it. */
export function queueStatusView(facts: LineFacts & { snapshot: QueueSnapshot }): QueueStatusView {
  const { saleId, state, drawAt, opensAt, joined, counter, last, unitsLeft } = lineView(facts);
  const { atMs, perSecond, stillSinceMs } = facts.snapshot;
  return {
    saleId,
    state,
    at: isoTime(atMs),
    drawAt,
    opensAt,
    joined,
    counter,
    last,
    ...demandOf(facts.snapshot),
    perSecond,
    stillSince: stillSinceMs ? isoTime(stillSinceMs) : null,
    unitsLeft,
  };
}

function stateOf(
  { document, snapshot, lanes, nowMs }: Pick<LineFacts, 'document' | 'snapshot' | 'lanes' | 'nowMs'>,
  units: { left: number; unpaid: number },
): QueueStatusState {
  if (!snapshot) return 'none';
  const state = publicState(document, lanes, nowMs);
  if (state === 'ENDED' || state === 'WITHDRAWN') return 'over';
  if (nowMs < document.opensAtMs) return snapshot.draw ? 'drawn' : 'joining';
  if (state === 'PAUSED' || snapshot.stopped === 'operator') return 'paused';
  if (units.left > 0) return 'calling';
  return units.unpaid > 0 || nextUnits(document, nowMs) ? 'sold-out' : 'over';
}

/** Before the sale is in Redis, all units of the opening are left. */
function unitsOf({ items }: SaleDocument, lanes: readonly LaneSnapshot[]): { left: number; unpaid: number } {
  if (lanes.length === 0) return { left: items.reduce((sum, item) => sum + unitsAtOpening(item), 0), unpaid: 0 };
  let left = 0;
  let unpaid = 0;
  for (const lane of lanes) {
    for (const stock of lane.items.values()) left += Math.max(0, stock.available);
    unpaid += Math.max(0, lane.unsettledUnits);
  }
  return { left, unpaid };
}

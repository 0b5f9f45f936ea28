import {
  unitsAtOpening,
  type QueueSnapshot,
  type QueueStatusState,
  type QueueStatusView,
  type SaleDocument,
  type SwitchValues,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { LaneSnapshot } from '../sale-cache/lane-snapshot.js';
import { nextUnits } from '../sale-cache/next-units.js';
import { servedUpToRank } from '../sale-cache/queue-snapshots.js';
import { publicState } from '../sale-cache/sale-window.js';

interface QueueFacts {
  document: SaleDocument;
  snapshot: QueueSnapshot;
  lanes: readonly LaneSnapshot[];
  isStopped: boolean;
  nowMs: number;
}

interface Units {
  left: number;
  unpaid: number;
}

/** A sale's queue as operators see it. */
export function queueStatus(facts: QueueFacts): QueueStatusView {
  const { document, snapshot, lanes } = facts;
  const units = unitsOf(document, lanes);
  return {
    saleId: document.saleId,
    title: document.title,
    state: stateOf(facts, units),
    at: isoTime(snapshot.atMs),
    drawAt: isoTime(snapshot.drawAtMs),
    opensAt: isoTime(document.opensAtMs),
    joined: snapshot.joined,
    last: snapshot.last,
    ...queueProgress(snapshot),
    unitsLeft: units.left,
  };
}

export function queueProgress(
  snapshot: QueueSnapshot,
): Pick<QueueStatusView, 'waiting' | 'items' | 'counter' | 'stillSince'> {
  const { queue, stillSinceMs } = snapshot;
  return {
    waiting: queue.waiting,
    items: queue.items,
    counter: servedUpToRank(snapshot),
    stillSince: stillSinceMs ? isoTime(stillSinceMs) : null,
  };
}

/** Whether an operator has stopped or throttled the queues. */
export const queueControls = (switches: SwitchValues): { calling: boolean; pace: number | null } => ({
  calling: switches['line.calling'],
  pace: switches['line.reservations-per-second'] || null,
});

function stateOf({ document, snapshot, lanes, isStopped, nowMs }: QueueFacts, units: Units): QueueStatusState {
  const state = publicState(document, lanes, nowMs);
  if (state === 'ENDED' || state === 'WITHDRAWN') return 'over';
  if (nowMs < document.opensAtMs) return snapshot.draw ? 'drawn' : 'joining';
  if (state === 'PAUSED' || isStopped) return 'paused';
  if (units.left > 0) return 'calling';
  return units.unpaid > 0 || nextUnits(document, lanes, nowMs) ? 'sold-out' : 'over';
}

/** Before the sale is in Redis, all units of the opening are left. */
function unitsOf({ items }: SaleDocument, lanes: readonly LaneSnapshot[]): Units {
  if (lanes.length === 0) return { left: items.reduce((sum, item) => sum + unitsAtOpening(item), 0), unpaid: 0 };
  let left = 0;
  let unpaid = 0;
  for (const lane of lanes) {
    for (const stock of lane.items.values()) left += Math.max(0, stock.available);
    unpaid += Math.max(0, lane.unsettledUnits);
  }
  return { left, unpaid };
}

import {
  unitsAtOpening,
  type SaleDocument,
  type WaitingLine,
  type WaitingLineState,
  type WaitingLineStatusView,
} from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { LaneSnapshot } from '../../sale-cache/lane-snapshot.js';
import { nextUnits } from '../../sale-cache/next-units.js';
import { publicState } from '../../sale-cache/sale-window.js';
import { demandOf, seedHashOf, type DrawView } from '../../sale-cache/waiting-lines.js';

/** The speed is shown only after it has been measured for this long. */
const speedAfterMs = 15_000;

interface WaitingLineFacts {
  document: SaleDocument;
  waitingLine: WaitingLine | undefined;
  draw: DrawView | null;
  lanes: readonly LaneSnapshot[];
  drawAtMs: number;
  nowMs: number;
}

/** The waiting line as the public API shows it. */
export function waitingLineView({ document, waitingLine, draw, lanes, drawAtMs, nowMs }: WaitingLineFacts) {
  const units = unitsOf(document, lanes);
  const state = stateOf({ document, waitingLine, lanes, nowMs }, units);
  const measured = (waitingLine?.movedMs ?? nowMs - document.opensAtMs) >= speedAfterMs;
  return {
    saleId: document.saleId,
    at: isoTime(nowMs),
    state,
    drawAt: isoTime(drawAtMs),
    opensAt: isoTime(document.opensAtMs),
    joined: waitingLine?.joined ?? 0,
    seedHash: seedHashOf(document),
    beacon: waitingLine?.beacon
      ? { chain: waitingLine.beacon.chain, round: waitingLine.beacon.round, at: isoTime(waitingLine.beacon.atMs) }
      : null,
    digest: draw?.digest ?? waitingLine?.digest ?? null,
    draw,
    // The first numbers are called a little before the opening, but nobody can buy yet.
    counter: waitingLine && nowMs >= document.opensAtMs ? waitingLine.counter : 0,
    validFrom: 1,
    last: waitingLine?.last ?? 0,
    perSecond: waitingLine && measured ? waitingLine.perSecond : null,
    unitsPerNumber: waitingLine?.unitsPerNumber ?? 1,
    unitsLeft: units.left,
    unitsUnpaid: units.unpaid,
    nextUnitsAt: state === 'over' ? undefined : nextUnits(document, nowMs),
  };
}

/** The waiting line as operators see it. */
export function waitingLineStatus(facts: WaitingLineFacts & { waitingLine: WaitingLine }): WaitingLineStatusView {
  const { saleId, state, drawAt, opensAt, joined, counter, last, unitsLeft } = waitingLineView(facts);
  const { atMs, perSecond, stillSinceMs } = facts.waitingLine;
  return {
    saleId,
    state,
    at: isoTime(atMs),
    drawAt,
    opensAt,
    joined,
    counter,
    last,
    ...demandOf(facts.waitingLine),
    perSecond,
    stillSince: stillSinceMs ? isoTime(stillSinceMs) : null,
    unitsLeft,
  };
}

function stateOf(
  { document, waitingLine, lanes, nowMs }: Pick<WaitingLineFacts, 'document' | 'waitingLine' | 'lanes' | 'nowMs'>,
  units: { left: number; unpaid: number },
): WaitingLineState {
  if (!waitingLine) return 'none';
  const state = publicState(document, lanes, nowMs);
  if (state === 'ENDED' || state === 'WITHDRAWN') return 'over';
  if (nowMs < document.opensAtMs) return waitingLine.draw ? 'drawn' : 'joining';
  if (state === 'PAUSED' || waitingLine.stopped === 'operator') return 'paused';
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

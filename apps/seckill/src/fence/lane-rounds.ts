import type { Lane } from './lane-registry.js';

/** A lane can be at rest from this time after the end of its sale. By then, the last orders are usually paid or closed. */
const restsAfterEndMs = 600_000;
const restMs = 60_000;

/** Whether the lane hardly changes any more: its sale ended long ago, and no reservation or transfer is unsettled. */
export function isAtRest({ open, ordered, view, relay, unconfirmedSinceMs }: Lane): boolean {
  return (
    open &&
    ordered !== null &&
    view !== null &&
    view.nowMs > ordered.closesAtMs + restsAfterEndMs &&
    relay.length === 0 &&
    unconfirmedSinceMs === null &&
    view.items.every((item) => item.unsettled === 0 && item.moving === 0)
  );
}

/**
 * Selects the lanes that a repeated job reads in each round. Lanes at rest are read only once a minute, so that ended sales cost almost
 * nothing.
 */
export class LaneRounds {
  private readonly readAtMs = new WeakMap<Lane, number>();

  /** The lanes to read in this round. */
  next(lanes: readonly Lane[], nowMs = performance.now()): Lane[] {
    const due = lanes.filter((lane) => !isAtRest(lane) || nowMs - (this.readAtMs.get(lane) ?? -Infinity) >= restMs);
    for (const lane of due) this.readAtMs.set(lane, nowMs);
    return due;
  }
}

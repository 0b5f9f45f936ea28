import type { RequestOf, LaneUpdate } from '@floodgate/contracts';
import type { Lane } from '../fence/lane-registry.js';
import { isAtRest } from '../fence/lane-rounds.js';
import type { LaneView } from '../stock/stock-update.store.js';

// If more accounts than this were admitted since the last message, the next one omits them, and each gateway requests them. This happens
// after a rebuild. In a rush it must not happen, not even if this process stands still for a second: the requests would make that worse.
const admittedMax = 20_000;

type Item = LaneView['items'][number];

/** Remembers which data of one lane was sent to the gateways, so that only changes are sent. */
export class LaneChanges {
  private sentLoad = '';
  private sentAdmitted = 0;
  private readonly sentItems = new Map<string, string>();
  /** The items at the last call. If the next call gets the same array, no item has changed. */
  private lastItems: readonly Item[] = [];

  /** Returns the changes since the last call, or null if there is nothing to send yet. */
  next(lane: Lane, nowMs: number): LaneUpdate | null {
    if (!lane.view) return lostLane(lane, nowMs);
    const { load, items } = lane.view;
    const whole = this.sentLoad !== load;
    const total = lane.admittedHashes.length;
    let from = whole ? 0 : this.sentAdmitted;
    if (from > total || total - from > admittedMax) from = total;
    // Compares the items only if they were read again, because some lanes have thousands.
    const changed = whole || items !== this.lastItems ? this.changedItems(items, whole) : [];
    this.lastItems = items;
    this.sentLoad = load;
    this.sentAdmitted = total;
    return {
      ...stateOf(lane, lane.view, nowMs),
      whole,
      items: changed,
      admittedFrom: from,
      admitted: lane.admittedHashes.slice(from),
    };
  }

  private changedItems(items: readonly Item[], whole: boolean): LaneUpdate['items'] {
    const changed: LaneUpdate['items'] = [];
    for (const item of items) {
      const units = itemUpdate(item);
      const text = units.join('|');
      if (!whole && this.sentItems.get(item.itemId) === text) continue;
      this.sentItems.set(item.itemId, text);
      changed.push(units);
    }
    return changed;
  }
}

/**
 * Returns the whole lane, or null if there is nothing to send yet.
 * @param known how many of the admitted accounts to leave out. There can be hundreds of thousands
 */
export function wholeLane(lane: Lane, nowMs: number, known: number): LaneUpdate | null {
  if (!lane.view) return lostLane(lane, nowMs);
  const items = lane.view.items.map(itemUpdate);
  const from = Math.min(known, lane.admittedHashes.length);
  const admitted = lane.admittedHashes.slice(from);
  return { ...stateOf(lane, lane.view, nowMs), whole: true, items, admittedFrom: from, admitted };
}

/** Returns a function that tells how many of a lane's admitted accounts the asker has. */
export function admissionsIn(known: RequestOf<'get-board'>['known'] = []): (lane: Lane) => number {
  if (known === 'all') return () => Infinity;
  const counts = new Map(known.map(({ saleId, lane, load, admitted }) => [`${saleId}:${lane} ${load}`, admitted]));
  return ({ name, admittedLoad }) => counts.get(`${name} ${admittedLoad}`) ?? 0;
}

/**
 * Units in transfer to another lane count as available. They arrive there in a moment, so the gateways must not refuse buyers because of
 * the transfer.
 */
function itemUpdate({ itemId, available, unsettled, moving, leftoversAtMs }: Item): LaneUpdate['items'][number] {
  const units = [itemId, Math.max(available, 0) + moving, unsettled - moving] as const;
  return leftoversAtMs === undefined ? [...units] : [...units, leftoversAtMs];
}

/**
 * The message about a lane that Redis has lost before this process could read it: the lane does not sell. Null if the lane was never
 * loaded.
 */
function lostLane(lane: Lane, nowMs: number): LaneUpdate | null {
  if (!lane.ordered || lane.loadedEpoch === 0) return null;
  const { version, state } = lane.ordered;
  return {
    saleId: lane.saleId,
    lane: lane.lane,
    epoch: lane.orderedEpoch,
    version,
    state,
    selling: false,
    atMs: nowMs,
    whole: false,
    items: [],
    admittedFrom: 0,
    admitted: [],
  };
}

/**
 * The state of a lane and the time `atMs` at which it was read. Several processes send the same lane, and the gateways use the latest
 * state. A lane of a past sale is read rarely, so its state counts as read now.
 */
function stateOf(lane: Lane, view: LaneView, nowMs: number) {
  return {
    saleId: lane.saleId,
    lane: lane.lane,
    epoch: lane.epoch,
    version: view.version,
    state: view.state,
    selling: lane.open,
    atMs: lane.present && !isAtRest(lane) ? view.nowMs : nowMs,
    load: lane.admittedLoad,
    reserved: view.reserved,
    undecidedSinceMs: lane.undecidedSinceMs,
  };
}

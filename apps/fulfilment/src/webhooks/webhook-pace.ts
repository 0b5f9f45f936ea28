/** How many events of one feed a server gets at the same time: at first, and at most. */
export const atOnceMin = 5;
export const atOnceMax = 100;
/** The requests above `atOnceMin` that all servers share on one instance, which bounds its sockets and memory. */
export const sharedMax = 500;
/** A round sends this many events whatever the responses are, so that a few bad events don't make a server look dead. */
export const eventsMin = 20;

const growthMax = 3;
/** After this time a round starts no further request, so its documents are fresh and other webhooks get a turn. */
const roundMs = 3_000;
/** Each refusal adds one to a round's strain, and ten accepted events take it away again. */
const strainMax = 5;
/** How long a quiet server's pace is kept, and how long an overloaded server isn't pushed again. */
const memoryMs = 60_000;

interface Pace {
  atOnce: number;
  /** The server's response time when it isn't busy. */
  usualMs: number;
  ceiling: { atOnce: number; untilMs: number } | null;
  usedAtMs: number;
}

/** Watches the responses of one round, and says when to end it. */
export class PacedRound {
  readonly eventsMax: number;
  isOverloaded = false;
  private readonly responseMs: number[] = [];
  private started = 0;
  private strain = 0;

  constructor(
    readonly atOnce: number,
    private readonly startedAtMs: number,
  ) {
    // Short rounds find the pace quickly, and long ones then spare the database.
    this.eventsMax = Math.max(eventsMin, atOnce * (atOnce < atOnceMax / 2 ? 4 : 10));
  }

  /** Whether the next event may be sent. Once false, it stays false. */
  start(nowMs: number, isStopping: boolean): boolean {
    const isOver = isStopping || this.isOverloaded || nowMs - this.startedAtMs > roundMs;
    if (isOver && this.started >= eventsMin) return false;
    this.started++;
    return true;
  }

  accepted(afterMs: number): void {
    this.responseMs.push(afterMs);
    this.strain = Math.max(0, this.strain - 0.1);
  }

  refused(): void {
    if (++this.strain >= strainMax) this.isOverloaded = true;
  }

  get isStrained(): boolean {
    return this.strain > 0;
  }

  /** Whether there were enough events to try the server at this pace. */
  get isFull(): boolean {
    return this.responseMs.length >= this.atOnce * 3;
  }

  /** Undefined if the server has accepted nothing. */
  get medianMs(): number | undefined {
    return this.responseMs.toSorted((a, b) => a - b)[this.responseMs.length >> 1];
  }
}

/**
 * Decides how many events each server gets at once. The number grows with a backlog for as long as the server stays fast, and falls when
 * it slows down or refuses events. Each instance learns this by itself, since only one at a time sends a feed to a webhook.
 */
export class WebhookPace {
  /** The least recently used first. */
  private readonly paces = new Map<string, Pace>();
  /** The rounds under way that want more than `atOnceMin`. */
  private readonly sharing = new Set<PacedRound>();

  /** @param key identifies a feed of a webhook */
  begin(key: string, nowMs: number): PacedRound {
    for (const [other, { usedAtMs }] of this.paces) {
      if (nowMs - usedAtMs < memoryMs) break;
      this.paces.delete(other);
    }
    const wanted = (this.paces.get(key)?.atOnce ?? atOnceMin) - atOnceMin;
    const free = [...this.sharing].reduce((left, { atOnce }) => left - (atOnce - atOnceMin), sharedMax);
    const share = Math.floor(sharedMax / (this.sharing.size + 1));
    const round = new PacedRound(atOnceMin + Math.min(wanted, free, share), nowMs);
    if (wanted > 0) this.sharing.add(round);
    return round;
  }

  end(key: string, round: PacedRound, nowMs: number): void {
    this.sharing.delete(round);
    const before = this.paces.get(key);
    this.paces.delete(key);
    if (before || round.isFull) this.paces.set(key, paceAfter(round, before, nowMs));
  }
}

function paceAfter(round: PacedRound, before: Pace | undefined, nowMs: number): Pace {
  const { medianMs } = round;
  const known = { atOnce: atOnceMin, usualMs: Infinity, ceiling: null, ...before, usedAtMs: nowMs };
  if (round.isOverloaded) {
    const ceiling = { atOnce: Math.floor(round.atOnce / growthMax), untilMs: nowMs + memoryMs };
    return { ...known, atOnce: atOnceMin, ceiling };
  }
  if (medianMs === undefined) return round.isStrained ? { ...known, atOnce: atOnceMin } : known;
  const usualMs = round.atOnce === atOnceMin ? medianMs : Math.min(known.usualMs, medianMs);
  // A server that takes much longer than usual is only queueing the requests.
  const toleratedMs = Math.min(2 * usualMs + 50, 1_000);
  const factor = Math.min(toleratedMs / medianMs, round.isFull ? growthMax : 1);
  const most = known.ceiling && nowMs < known.ceiling.untilMs ? known.ceiling.atOnce : atOnceMax;
  return { ...known, usualMs, atOnce: Math.max(atOnceMin, Math.min(Math.floor(round.atOnce * factor), most)) };
}

import { hash32, type TallyReading } from '@floodgate/contracts';

/** Long enough to collect a few buyers of a quiet sale. */
const windowSeconds = 60;
const quietSeconds = 10;
/** Failures are over once the successes since then would be this unlikely if the fault still existed. */
const luckMax = 0.001;
/** These bound the memory of one second, and the size of a reading. */
const buyersMax = { remembered: 1_000, reported: 20 };
const namesMax = 20;

export interface Failure {
  /** Anything that tells buyers apart. Only its hash is kept. */
  buyer: string;
  error: string;
  saleId?: string | null | undefined;
}

interface Second {
  at: number;
  served: number;
  failed: number;
  buyers: Set<number>;
  errors: Map<string, number>;
  saleIds: Set<string>;
}

/**
 * Counts how the last minute's attempts at one step have ended. Callers report only successes and failures that are our fault, and leave
 * out refusals that the buyer or the sale has earned.
 */
export class Tally {
  private seconds: Second[] = [];

  constructor(private readonly nowMs: () => number = () => performance.now()) {}

  served(): void {
    this.current().served++;
  }

  /** A buyer counts once per second, however fast they retry. */
  failed({ buyer, error, saleId }: Failure): void {
    const second = this.current();
    const hash = hash32(buyer);
    if (second.buyers.has(hash)) return;
    second.failed++;
    if (second.buyers.size < buyersMax.remembered) second.buyers.add(hash);
    if (second.errors.size < namesMax || second.errors.has(error)) add(second.errors, error, 1);
    if (saleId && second.saleIds.size <= namesMax) second.saleIds.add(saleId);
  }

  read(): TallyReading {
    const now = this.current().at;
    const first = this.seconds.findIndex(({ failed }) => failed > 0);
    if (first < 0) return { served: total(this.seconds, 'served'), failures: null };
    const last = this.seconds.findLastIndex(({ failed }) => failed > 0);
    // Successes before the first failure and after the last one would make an outage look milder than it is.
    const span = this.seconds.slice(first, last + 1);
    const [served, count] = [total(span, 'served'), total(span, 'failed')];
    const secondsAgo = now - span.at(-1)!.at;
    const servedSince = total(this.seconds.slice(last + 1), 'served');
    if (secondsAgo >= quietSeconds && (served / (served + count)) ** servedSince < luckMax) {
      this.seconds = this.seconds.slice(last + 1);
      return { served: servedSince, failures: null };
    }
    const buyers = [...new Set(span.flatMap((one) => [...one.buyers]))].slice(0, buyersMax.reported);
    const saleIds = [...new Set(span.flatMap((one) => [...one.saleIds]))];
    const failures = { count, buyers, seconds: now - span[0]!.at, secondsAgo, error: commonestError(span) };
    return { served, failures: { ...failures, saleIds: saleIds.length <= namesMax ? saleIds : [] } };
  }

  private current(): Second {
    const at = Math.floor(this.nowMs() / 1_000);
    const last = this.seconds.at(-1);
    if (last?.at === at) return last;
    const second: Second = { at, served: 0, failed: 0, buyers: new Set(), errors: new Map(), saleIds: new Set() };
    this.seconds = [...this.seconds.filter((one) => at - one.at < windowSeconds), second];
    return second;
  }
}

function commonestError(seconds: readonly Second[]): string {
  const counts = new Map<string, number>();
  for (const { errors } of seconds) for (const [error, count] of errors) add(counts, error, count);
  return [...counts].toSorted(([, a], [, b]) => b - a)[0]![0];
}

const add = (counts: Map<string, number>, key: string, count: number): void =>
  void counts.set(key, (counts.get(key) ?? 0) + count);

const total = (seconds: readonly Second[], what: 'served' | 'failed'): number =>
  seconds.reduce((sum, second) => sum + second[what], 0);

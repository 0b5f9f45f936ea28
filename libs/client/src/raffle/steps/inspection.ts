import type { Client } from '../../client.js';
import type { Refusal, Result } from '../../http/refusal.js';
import { retry } from '../../http/retry.js';
import type { Raffle } from '../../types.js';
import { keepsCommitments } from '../commitments.js';
import { rafflePath } from '../raffle.js';
import type { RaffleCheckOptions, RaffleFault, RaffleGap, RaffleVerdict } from '../verdict.js';
import { toHex, utf8, type Hash } from './bytes.js';

/** A page of the list has almost a megabyte. */
const timeoutMs = 60_000;

/** Ends a check early. It never leaves {@link Inspection.run}. */
class Stop extends Error {
  constructor(readonly why: RaffleFault | Refusal) {
    super('The check has ended.');
  }
}

/** One check of a raffle, and what its steps have found. Everything is missing until a step has shown it. */
export class Inspection {
  readonly missing = new Set<RaffleGap>(['beacon', 'witness', 'result']);
  witness: RaffleVerdict['witness'] = null;
  steering: RaffleVerdict['steering'] = null;

  constructor(
    readonly client: Client,
    readonly raffle: Raffle,
    readonly options: RaffleCheckOptions,
  ) {}

  readonly hash: Hash = async (data) => {
    const bytes = typeof data === 'string' ? utf8(data) : data;
    const { sha256 } = this.options;
    return toHex(sha256 ? await sha256(bytes) : new Uint8Array(await crypto.subtle.digest('SHA-256', bytes)));
  };

  /** Ends the check with the verdict `wrong`, unless the condition holds. */
  require(condition: unknown, error: RaffleFault): asserts condition {
    if (!condition) throw new Stop(error);
  }

  /** Reads a path below the raffle's. A refusal ends the check without a verdict. */
  async load<T>(path: string, { anonymous = true } = {}): Promise<T> {
    const { client, raffle, options } = this;
    const { signal } = options;
    const send = () => client.request<T>(rafflePath(raffle.saleId) + path, { anonymous, timeoutMs, signal });
    const response = await retry(client, send, { signal });
    if (!response.ok) throw new Stop(response);
    return response.value;
  }

  /** @param saleId the sale that the caller has asked for */
  async run(saleId: string, steps: () => Promise<void>): Promise<Result<RaffleVerdict>> {
    try {
      // Under the id of another sale, the values that this browser has noted would not be found.
      this.require(this.raffle.saleId === saleId, 'unchanged');
      this.require(keepsCommitments(this.client, this.raffle), 'unchanged');
      await steps();
      return { ok: true, value: this.verdict(null) };
    } catch (error) {
      if (!(error instanceof Stop))
        return { ok: false, code: 'UNEXPECTED_ANSWER', detail: `Nothing was checked: ${String(error)}`, status: 0 };
      return typeof error.why === 'string' ? { ok: true, value: this.verdict(error.why) } : error.why;
    }
  }

  private verdict(error: RaffleFault | null): RaffleVerdict {
    const { raffle, witness, steering, missing } = this;
    return {
      verdict: error ? 'wrong' : missing.size > 0 ? 'consistent' : 'proven',
      missing: error ? [] : [...missing],
      failed: error === 'stamp' || error === 'winners' ? 'list' : error === 'passed-over' ? 'number' : error,
      fault: error,
      beacon: !raffle.beacon ? 'none' : missing.has('beacon') ? 'unverified' : 'verified',
      witness,
      steering,
      raffle,
    };
  }
}

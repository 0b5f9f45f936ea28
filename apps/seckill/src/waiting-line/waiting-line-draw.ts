import { setImmediate as nextTurn } from 'node:timers/promises';
import { isRehearsal, joinedDigest, type WaitingLine, type Draw } from '@floodgate/contracts';
import { collectGarbage, createLogger, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { waitingLinesDrawn } from '../metrics.js';
import { BeaconClient, drawnBeforeMs } from './beacon/beacon.client.js';
import { WaitingLineRecorder } from './waiting-line-recorder.js';
import { WaitingLineStore, type Fields, type Looked } from './waiting-line.store.js';

/**
 * How long a process may need for a step of the draw: closing the list, or getting the beacon's round. After this time, another process
 * repeats the step.
 */
const closingMs = 20_000;
const requestTimeoutMs = 3_000;
/**
 * The digest of the list must be published at least this long before the round. So everybody can read it before the round, even if a clock
 * or a cache is a little behind.
 */
const publishedBeforeMs = 3_000;
/** If the sale opens earlier than planned, the draw takes place this long before the opening. It is the default of `line.draw-seconds`. */
const earlyDrawMs = 60_000;
/**
 * The memory of such a list is freed at once, because V8 would do it in the rush after the opening. A million buyers take more than 100 MB.
 * For a short list, the pause would be longer than what it saves.
 */
const longList = 100_000;

/**
 * Draws the numbers of the buyers who joined a line before the draw. It closes the list of these buyers and publishes the digest of the
 * list. The digest and a round of the public random beacon determine all numbers. The round is announced before the list is closed, but
 * published after that, so nobody can influence the result.
 */
@Injectable()
export class WaitingLineDraw {
  private readonly logger = createLogger('line');

  constructor(
    private readonly store: WaitingLineStore,
    private readonly publisher: Publisher,
    private readonly beacon: BeaconClient,
    private readonly recorder: WaitingLineRecorder,
  ) {}

  /**
   * Returns the field that announces the beacon's round for the draw, or no field if there is nothing to announce. An announced round never
   * changes, unless the sale was moved to an earlier opening, for which the draw would come too late. Then the draw begins at once.
   */
  nameRound({ fields, nowMs }: Looked): Fields {
    const drawAtMs = Number(fields.get('drawAtMs'));
    const opensAtMs = Number(fields.get('opensAtMs'));
    if (nowMs >= drawAtMs) return {};
    const isTooLate = drawAtMs >= opensAtMs || (roundIn(fields)?.atMs ?? 0) >= opensAtMs - drawnBeforeMs;
    // Not before the last minute: until then, a process may know only old times of the sale.
    if (isTooLate && nowMs >= opensAtMs - earlyDrawMs && nowMs < opensAtMs)
      return { drawAtMs: nowMs, beacon: JSON.stringify(this.beacon.roundFor(nowMs, opensAtMs)) };
    if (fields.has('beacon')) return {};
    const round = this.beacon.roundFor(drawAtMs, opensAtMs);
    return round ? { beacon: JSON.stringify(round) } : {};
  }

  /**
   * Starts the next step of a draw that is due, in only one process. Other processes and other lines do not wait for it.
   * @throws InfrastructureError
   */
  async drawIfDue(saleId: string, seen: Looked): Promise<void> {
    const { fields, nowMs, version } = seen;
    if (nowMs < Number(fields.get('drawAtMs')) || fields.has('draw')) return;
    if (Number(fields.get('joined') ?? '0') === 0) return;
    const isClosed = fields.has('digest');
    if (isClosed && nowMs < (roundIn(fields)?.atMs ?? 0)) return;
    if (nowMs < Number(fields.get('drawingUntilMs') ?? '0')) return;
    const drawingUntilMs = nowMs + (isClosed ? requestTimeoutMs : closingMs);
    if ((await this.store.advance(saleId, version, { drawingUntilMs })) === 'outdated') return;
    const newer = await this.store.look(saleId);
    if (newer) Object.assign(seen, newer);
    const step = isClosed ? this.draw(saleId, seen) : this.close(saleId);
    step.catch((error: unknown) => this.logger.warn({ saleId, err: error }, 'the draw failed'));
  }

  /**
   * Closes the list and publishes its digest. If this is too late for the announced round, the draw uses no round, because that would prove
   * nothing.
   */
  private async close(saleId: string): Promise<void> {
    const { digest, count } = await this.digestOf(saleId);
    await this.write(saleId, ({ fields, nowMs }) => {
      if (fields.has('digest')) return null;
      const round = roundIn(fields);
      const isEarly = round !== null && nowMs < round.atMs - publishedBeforeMs;
      return { digest, drawingUntilMs: 0, ...(isEarly ? {} : { beacon: 'null' }) };
    });
    this.recorder.begin(saleId);
    if (count >= longList) await collectGarbage();
  }

  /** Returns only the digest and the length, so that the list itself can be freed. */
  private async digestOf(saleId: string): Promise<{ digest: string; count: number }> {
    const sorted = await this.listSorted(saleId);
    return { digest: joinedDigest(sorted), count: sorted.length };
  }

  /**
   * Draws with the announced round. If the beacon does not answer, another attempt follows. Shortly before the opening, the draw takes
   * place without the round.
   */
  private async draw(saleId: string, { nowMs, fields }: Looked): Promise<void> {
    const round = roundIn(fields);
    const isLate = nowMs >= Number(fields.get('opensAtMs')) - drawnBeforeMs;
    const beacon = round && !isLate ? await this.beacon.get(round) : null;
    if (round && !isLate && !beacon) return;
    const draw: Draw = { joined: Number(fields.get('joined')), digest: fields.get('digest')!, beacon };
    if (!(await this.write(saleId, () => ({ draw: JSON.stringify(draw) })))) return;
    this.logger.info({ saleId, joined: draw.joined, round: beacon?.round }, 'drawn');
    if (isRehearsal(saleId)) return; // The draw of a rehearsal needs no proof.
    if (!beacon && this.beacon.isOn)
      this.logger.warn({ saleId }, 'drawn without the public beacon: this draw cannot be proven');
    waitingLinesDrawn.inc({ beacon: beacon ? 'used' : this.beacon.isOn ? 'missed' : 'off' });
    await this.publisher.publish('record-line', { saleId, draw, places: [] });
  }

  /** Writes the fields that `next` makes from the current state. Writes nothing if `next` returns null, or if the draw is over. */
  private async write(saleId: string, next: (seen: Looked) => Fields | null): Promise<boolean> {
    for (;;) {
      const seen = await this.store.look(saleId);
      const fields = seen && !seen.fields.has('draw') ? next(seen) : null;
      if (!seen || !fields) return false;
      if ((await this.store.advance(saleId, seen.version, fields)) === 'advanced') return true;
    }
  }

  /**
   * All buyers in the draw, sorted by pseudonym. They are sorted in 256 parts, because sorting a million at once would block this process
   * for a second.
   */
  private async listSorted(saleId: string): Promise<string[]> {
    const parts = new Map<string, Set<string>>();
    for await (const places of this.store.pages(saleId)) {
      for (const [pseudonym, number] of places) {
        if (number > 0) continue;
        const part = parts.get(pseudonym.slice(0, 2)) ?? new Set();
        parts.set(pseudonym.slice(0, 2), part.add(pseudonym));
      }
    }
    const sorted: string[] = [];
    for (const name of [...parts.keys()].sort()) {
      for (const pseudonym of [...parts.get(name)!].sort()) sorted.push(pseudonym);
      await nextTurn();
    }
    return sorted;
  }
}

/** The beacon's round that was announced for the draw. Null if the draw uses none. */
export const roundIn = (fields: Looked['fields']): NonNullable<WaitingLine['beacon']> | null =>
  JSON.parse(fields.get('beacon') ?? 'null') as NonNullable<WaitingLine['beacon']> | null;

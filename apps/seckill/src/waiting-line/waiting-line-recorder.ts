import { isRehearsal, type Draw } from '@floodgate/contracts';
import { createLogger, Publisher } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { WaitingLineStore, type Looked } from './waiting-line.store.js';

/**
 * The pause between two messages. Each message has about 2,000 places, so a million places take eight minutes, and a twentieth of a CPU
 * core.
 */
const restMs = 1_000;
/** The pause while a line calls buyers, because then the platform needs its capacity for them. */
const restWhileCallingMs = 10_000;
/** If the recording process does not renew its claim for this time, another process repeats the recording. */
const claimMs = 30_000;
const claimEveryMs = 10_000;

/**
 * Sends the places in waiting lines to the order service, which stores them, so that the draw can be verified. Repeated
 * messages change nothing.
 */
@Injectable()
export class WaitingLineRecorder {
  private readonly logger = createLogger('line');
  /** The recordings that are not finished, by sale. Each step of a generator sends one message. */
  private readonly sending = new Map<string, AsyncGenerator<void>>();
  private sentAtMs = -Infinity;
  private isSending = false;

  constructor(
    private readonly store: WaitingLineStore,
    private readonly publisher: Publisher,
  ) {}

  /** Starts recording the places after the draw. If this process crashes, the places are recorded after the sale. */
  begin(saleId: string): void {
    if (isRehearsal(saleId)) return;
    this.sending.set(saleId, this.send(saleId));
  }

  /**
   * Starts recording all places after the end of the sale. These include the buyers who joined after the draw.
   * @throws InfrastructureError
   */
  async beginIfDue(saleId: string, seen: Looked): Promise<void> {
    const { fields, nowMs, version } = seen;
    if (nowMs < Number(fields.get('closesAtMs')) || isRecorded(saleId, seen)) return;
    if (nowMs < Number(fields.get('recordingAtMs') ?? '0') + claimMs) return;
    if ((await this.store.advance(saleId, version, { recordingAtMs: nowMs })) === 'outdated') return;
    Object.assign(seen, await this.store.look(saleId));
    this.sending.set(saleId, this.sendLast(saleId));
  }

  /** Sends the next message, unless the last pause is not over. Never throws. @param calls whether any line calls buyers */
  async next(calls: boolean): Promise<void> {
    const [first] = this.sending;
    const rest = calls ? restWhileCallingMs : restMs;
    if (!first || this.isSending || performance.now() - this.sentAtMs < rest) return;
    this.isSending = true;
    const [saleId, messages] = first;
    try {
      if ((await messages.next()).done) this.sending.delete(saleId);
    } catch (error) {
      this.sending.delete(saleId);
      this.logger.warn({ saleId, err: error }, 'the line is not recorded');
    }
    this.sentAtMs = performance.now();
    this.isSending = false;
  }

  private async *send(saleId: string): AsyncGenerator<void> {
    const seen = await this.store.look(saleId);
    const draw = JSON.parse(seen?.fields.get('draw') ?? 'null') as Draw | null;
    for await (const places of this.store.pages(saleId)) {
      await this.publisher.publish('record-line', { saleId, draw, places });
      yield;
    }
  }

  private async *sendLast(saleId: string): AsyncGenerator<void> {
    let claimedAtMs = performance.now();
    for await (const _ of this.send(saleId)) {
      if (performance.now() - claimedAtMs > claimEveryMs) {
        await this.write(saleId, 'recordingAtMs');
        claimedAtMs = performance.now();
      }
      yield;
    }
    await this.write(saleId, 'recordedAtMs');
    await this.store.forgetNumbers(saleId);
  }

  private async write(saleId: string, field: 'recordingAtMs' | 'recordedAtMs'): Promise<void> {
    for (;;) {
      const seen = await this.store.look(saleId);
      if (!seen || (await this.store.advance(saleId, seen.version, { [field]: seen.nowMs })) === 'advanced') return;
    }
  }
}

/** Whether the places of a line are recorded. Those of a rehearsal do not have to be. */
export const isRecorded = (saleId: string, { fields }: Looked): boolean =>
  isRehearsal(saleId) || fields.has('recordedAtMs');

import { drawSeed, raffleStatement, seedHash } from '@floodgate/contracts';
import { crashPoint, createLogger, Database, errorText } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import type { Raffle } from '../raffle-row.js';
import { DrawSettings } from './draw-settings.js';
import { readWitnessed } from './proof-views.js';
import { requestStamp } from './time-stamp.client.js';
import type { TimeStamp } from './time-stamp.js';

/** Public authorities ask for pauses between requests, and the other raffles wait while one is asked. */
const retryAfterMs = 15_000;
/** A check adds this much to a stamp's time, which has whole seconds. */
const stampAccuracyMs = 1_000;

/** Has the statement of a closed raffle stamped by a time-stamping authority, before the beacon publishes the round. */
@Injectable()
export class RaffleWitness {
  private readonly log = createLogger('raffle');
  /** When this process may ask again for the stamp of a sale. */
  private readonly pausedUntilMs = new Map<string, number>();

  constructor(
    private readonly database: Database,
    private readonly settings: DrawSettings,
  ) {}

  /** Whether the raffle lacks a stamp that it can still get. A stamp after the round would prove nothing. */
  isAwaited({ root, round, stampedAt, nowMs }: Raffle): boolean {
    return this.settings.witnessUrls.length > 0 && !!root && !stampedAt && !!round && nowMs < round.atMs;
  }

  /** After a crash, the same statement is stamped again. The draw never waits for a stamp. */
  async stamp(raffle: Raffle): Promise<void> {
    const { saleId, terms, digest, root, round, nowMs } = raffle;
    for (const [id, untilMs] of this.pausedUntilMs) if (untilMs <= nowMs) this.pausedUntilMs.delete(id);
    if (!this.isAwaited(raffle) || this.pausedUntilMs.has(saleId)) return;
    const { closing } = await readWitnessed(this.database, saleId);
    const statement = raffleStatement({
      ...raffle,
      delaySeconds: terms!.delaySeconds,
      seedHash: seedHash(drawSeed(raffle.ridSecret)),
      round: round!,
      digest: digest!,
      root: root!,
      closing: closing!,
    });
    const stamp = await this.requestInTurn(saleId, statement, round!.atMs);
    if (!stamp) return void this.pausedUntilMs.set(saleId, nowMs + retryAfterMs);
    crashPoint('raffle.before-stamp-commit');
    await this.database.query('UPDATE raffle SET stamp = $2, stamped_at = $3 WHERE sale_id = $1 AND stamp IS NULL', [
      saleId,
      stamp.token,
      stamp.at,
    ]);
    this.log.info({ saleId }, 'the list is stamped');
  }

  private async requestInTurn(saleId: string, statement: string, roundAtMs: number): Promise<TimeStamp | null> {
    for (const url of this.settings.witnessUrls) {
      try {
        const stamp = await requestStamp(url, statement);
        if (stamp.at.getTime() + stampAccuracyMs <= roundAtMs) return stamp;
        throw new Error(`its time, ${stamp.at.toISOString()}, is not before the round`);
      } catch (error) {
        this.log.warn({ saleId, witness: new URL(url).host }, `no time stamp for the list: ${errorText(error)}`);
      }
    }
    return null;
  }
}

import { drawKey, drawSeed, roundFrom, type BeaconRound, type NamedRound } from '@floodgate/contracts';
import { crashPoint, createLogger, Database, RequestClient } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { DrawSettings } from './proof/draw-settings.js';
import { readList, storeTree, wholeListMs } from './proof/list-tree.js';
import { readClosing } from './proof/proof-views.js';
import { RaffleWitness } from './proof/raffle-witness.js';
import { lockRaffle, readRaffle, type Raffle } from './raffle-row.js';

/** Seckill asks the servers of the beacon one after another, each for two seconds. */
const beaconWithinMs = 20_000;
/** The pause between two requests for a round that is late. */
const retryAfterMs = 3_000;

/**
 * Closes the list of a raffle, and draws its numbers. Each is one transaction in one instance. After a crash it is repeated, and the
 * draw then has the same result. The closing names a future round of the beacon. After it, no entry is added, removed or given another
 * item. The seed is published only after the draw.
 */
@Injectable()
export class RaffleDraw {
  private readonly log = createLogger('raffle');
  /** When this process last asked in vain for the round of a sale. */
  private readonly requestedAtMs = new Map<string, number>();

  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
    private readonly settings: DrawSettings,
    private readonly witness: RaffleWitness,
  ) {}

  /** When the next step of a raffle that is not drawn yet is due: the closing, the stamp, or the draw. */
  dueAtMs(raffle: Raffle): number {
    const { closedAt, round, entriesCloseAtMs } = raffle;
    return closedAt && round && !this.witness.isAwaited(raffle) ? round.atMs : entriesCloseAtMs;
  }

  /** Fixes the list, and has it stamped. */
  async close({ saleId, terms }: Raffle): Promise<void> {
    const roundAfter = terms ? null : await this.roundsOfFirstFormat();
    const closed = await this.database.transaction(async (tx) => {
      const raffle = await lockRaffle(tx, saleId, 'skip');
      if (!raffle || raffle.closedAt || raffle.isOver) return null;
      const list = await readList(tx, saleId);
      const root = terms && (await storeTree(tx, saleId, list));
      const closing = terms && JSON.stringify(await readClosing(tx, saleId));
      const [clock] = await tx.query<{ now: Date }>('SELECT clock_ms() AS now');
      const round = roundAfter?.(clock!.now) ?? raffle.round;
      await tx.query(
        'UPDATE raffle SET closed_at = $2, entries = $3, digest = $4, page_starts = $5, round = $6, root = $7, closing = $8 WHERE sale_id = $1',
        [saleId, clock!.now, list.entries, list.digest, list.pageStarts, round && JSON.stringify(round), root, closing],
      );
      crashPoint('raffle.before-close-commit');
      return readRaffle(tx, saleId);
    });
    if (closed) await this.witness.stamp(closed);
  }

  /** A raffle of format 1 publishes its digest together with a round that is still in the future. */
  private async roundsOfFirstFormat(): Promise<(closedAt: Date) => NamedRound> {
    const { chain } = await this.client.request('get-beacon-chain', {});
    const delayMs = this.settings.earlierDelaySeconds * 1_000;
    return (closedAt) => ({ chain: chain.hash, ...roundFrom(chain, closedAt.getTime() + delayMs) });
  }

  /**
   * Draws a closed raffle if it has no beacon, if its round can be fetched, or if an operator has allowed a draw without it. Returns
   * whether it has drawn.
   */
  async draw(raffle: Raffle): Promise<boolean> {
    const { saleId, round, goAheadAt, nowMs } = raffle;
    if (!round) return this.number(saleId, null);
    await this.witness.stamp(raffle);
    if (nowMs < round.atMs) return false;
    if (!goAheadAt && nowMs < (this.requestedAtMs.get(saleId) ?? 0) + retryAfterMs) return false;
    const { beacon } = await this.client.request('get-beacon-round', round, { timeoutMs: beaconWithinMs });
    if (!beacon && !goAheadAt) {
      this.requestedAtMs.set(saleId, nowMs);
      return false;
    }
    this.requestedAtMs.delete(saleId);
    return this.number(saleId, beacon);
  }

  private async number(saleId: string, beacon: BeaconRound | null): Promise<boolean> {
    const isDrawn = await this.database.transaction(async (tx) => {
      const raffle = await lockRaffle(tx, saleId, 'skip');
      if (!raffle?.digest || raffle.drawnAt || raffle.isOver) return false;
      const key = drawKey(drawSeed(raffle.ridSecret), { digest: raffle.digest, beacon });
      await tx.query(planSql);
      const [numbered] = await tx.queryLong<{ entries: number }>(numberSql, [saleId, `${key}\n`], wholeListMs);
      if (numbered!.entries !== raffle.entries)
        throw new Error(`the list of raffle ${saleId} has ${raffle.entries} entries, its table ${numbered!.entries}`);
      await tx.query('UPDATE raffle SET drawn_at = clock_ms(), beacon = $2 WHERE sale_id = $1', [
        saleId,
        beacon && JSON.stringify(beacon),
      ]);
      crashPoint('raffle.before-draw-commit');
      return true;
    });
    if (isDrawn && beacon) this.log.info({ saleId, round: beacon.round }, 'drawn');
    else if (isDrawn) this.log.warn({ saleId }, 'drawn without the public beacon: this draw cannot be proven');
    return isDrawn;
  }
}

/** Keeps the entries in their sorted order during the join. */
const planSql = 'SET LOCAL enable_hashjoin = off; SET LOCAL enable_mergejoin = off';

/**
 * The same rule as `raffleTicket`. Rows are joined by their address, which is quick whatever Postgres expects of a new sale. They are
 * written in the order of the primary key, because most of the time goes into that index.
 */
const numberSql = `WITH numbered AS (
    UPDATE raffle_entry e SET number = n.number, place = n.place FROM (
      SELECT address, number, row_number() OVER (PARTITION BY item_id ORDER BY number) AS place FROM (
        SELECT address, item_id, start, row_number() OVER (ORDER BY ticket) AS number FROM (
          SELECT ctid AS address, item_id, left(pseudonym, 4) AS start, sha256(convert_to($2 || pseudonym, 'UTF8')) AS ticket
          FROM raffle_entry WHERE sale_id = $1) AS tickets) AS ranked
      ORDER BY start) AS n
    WHERE e.ctid = n.address RETURNING 1)
  SELECT count(*) AS entries FROM numbered`;

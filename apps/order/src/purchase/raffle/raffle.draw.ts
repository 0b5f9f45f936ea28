import { drawKey, drawSeed, rafflePageSize, roundFrom, type BeaconRound, type NamedRound } from '@floodgate/contracts';
import { crashPoint, createLogger, Database, RequestClient } from '@floodgate/platform';
import { Inject, Injectable } from '@nestjs/common';
import { lockRaffle, type Raffle } from './raffle.row.js';

export const roundDelayMsToken = Symbol('the least time from the closing of a list to its round, in milliseconds');

/** A statement over a million entries takes longer than the usual limit. */
const wholeListMs = 300_000;
/** Seckill asks the servers of the beacon one after another, each for two seconds. */
const beaconWithinMs = 20_000;
/** The pause between two requests for a round that is late. */
const askAgainAfterMs = 3_000;

/**
 * Closes the list of a raffle, and draws its numbers. Each is one transaction in one instance. After a crash it is repeated, and the
 * draw then has the same result.
 */
@Injectable()
export class RaffleDraw {
  private readonly log = createLogger('raffle');
  /** When this process last asked in vain for the round of a sale. */
  private readonly askedAtMs = new Map<string, number>();

  constructor(
    private readonly database: Database,
    private readonly client: RequestClient,
    @Inject(roundDelayMsToken) private readonly roundDelayMs: number,
  ) {}

  /** Publishes the digest together with a round that is still in the future, so nobody can fit the list to the round. */
  async close(saleId: string): Promise<void> {
    const { chain } = await this.client.ask('get-beacon-chain', {});
    await this.database.transaction(async (tx) => {
      const raffle = await lockRaffle(tx, saleId, 'skip');
      if (!raffle || raffle.closedAt || raffle.isOver) return;
      const [list] = await tx.queryLong<{ entries: number; digest: string; pageStarts: string[] }>(
        listSql,
        [saleId],
        wholeListMs,
      );
      const [clock] = await tx.query<{ now: Date }>('SELECT clock_ms() AS now');
      const round: NamedRound = { chain: chain.hash, ...roundFrom(chain, clock!.now.getTime() + this.roundDelayMs) };
      await tx.query(
        'UPDATE raffle SET closed_at = $2, entries = $3, digest = $4, page_starts = $5, round = $6 WHERE sale_id = $1',
        [saleId, clock!.now, list!.entries, list!.digest, list!.pageStarts, JSON.stringify(round)],
      );
      crashPoint('raffle.before-close-commit');
    });
  }

  /** Draws if the round can be fetched, or if an operator has allowed a draw without it. Returns whether it has drawn. */
  async draw({ saleId, round, goAheadAt, nowMs }: Raffle): Promise<boolean> {
    if (!round || nowMs < round.atMs) return false;
    if (!goAheadAt && nowMs < (this.askedAtMs.get(saleId) ?? 0) + askAgainAfterMs) return false;
    const { beacon } = await this.client.ask('get-beacon-round', round, { timeoutMs: beaconWithinMs });
    if (!beacon && !goAheadAt) {
      this.askedAtMs.set(saleId, nowMs);
      return false;
    }
    this.askedAtMs.delete(saleId);
    const isDrawn = await this.number(saleId, beacon);
    if (isDrawn && beacon) this.log.info({ saleId, round: beacon.round }, 'drawn');
    else if (isDrawn) this.log.warn({ saleId }, 'drawn without the public beacon: this draw cannot be proven');
    return isDrawn;
  }

  private number(saleId: string, beacon: BeaconRound | null): Promise<boolean> {
    return this.database.transaction(async (tx) => {
      const raffle = await lockRaffle(tx, saleId, 'skip');
      if (!raffle?.digest || raffle.drawnAt || raffle.isOver) return false;
      const key = drawKey(drawSeed(raffle.ridSecret), { digest: raffle.digest, beacon });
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
  }
}

/** The same rule as `raffleDigest`. */
const listSql = `SELECT count(*) AS entries,
    encode(sha256(convert_to(coalesce(string_agg(pseudonym || ' ' || item_id || E'\\n', '' ORDER BY pseudonym), ''), 'UTF8')), 'hex') AS digest,
    coalesce(array_agg(pseudonym ORDER BY pseudonym) FILTER (WHERE line % ${rafflePageSize} = 1), '{}') AS "pageStarts"
  FROM (SELECT pseudonym, item_id, row_number() OVER (ORDER BY pseudonym) AS line FROM raffle_entry WHERE sale_id = $1) AS list`;

/** The same rule as `raffleNumbers`. Rows are joined by their address, which is quick whatever Postgres expects of a new sale. */
const numberSql = `WITH numbered AS (
    UPDATE raffle_entry e SET number = n.number, place = n.place FROM (
      SELECT address, row_number() OVER (ORDER BY ticket) AS number, row_number() OVER (PARTITION BY item_id ORDER BY ticket) AS place
      FROM (SELECT ctid AS address, item_id, sha256(convert_to($2 || pseudonym, 'UTF8')) AS ticket FROM raffle_entry WHERE sale_id = $1) AS tickets
      ORDER BY address) AS n
    WHERE e.ctid = n.address RETURNING 1)
  SELECT count(*) AS entries FROM numbered`;

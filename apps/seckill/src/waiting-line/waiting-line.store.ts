import { isRehearsal, type RequestOf, type WaitingLine } from '@floodgate/contracts';
import { InfrastructureError } from '@floodgate/platform';
import { Injectable } from '@nestjs/common';
import { Redis } from 'ioredis';
import { lineKeysOf } from './line-keys.js';
import { scripts } from './scripts.js';

const keptMs = 7 * 86_400_000;
/** This is longer than the time in which processes restore a line that Redis has lost. */
const rehearsalKeptMs = 120_000;

/** The fields of a Redis hash, and the time by Redis's clock. `version` increases with each write. */
export interface Looked {
  nowMs: number;
  version: number;
  fields: ReadonlyMap<string, string>;
}

/** Fields to write into a Redis hash. */
export type Fields = Record<string, string | number>;

/**
 * Stores the waiting lines in Redis: their counters, and the number of each person, by pseudonym. The numbers need about 100 MB for a
 * million persons, and are deleted after the sale, when Postgres has them. All keys expire a week after the sale, or two minutes after a
 * rehearsal.
 */
@Injectable()
export class WaitingLineStore {
  constructor(private readonly redis: Redis) {}

  /**
   * Adds persons to a line.
   * @returns the number of each, in the same order; 0 for those who wait for the draw
   * @throws InfrastructureError; a repeated call returns the same numbers
   */
  async join({
    saleId,
    accounts,
    drawAtMs,
    opensAtMs,
    closesAtMs,
    joined,
    last,
  }: RequestOf<'join-line'>): Promise<{ numbers: number[]; ofPersons: number[] }> {
    const expiresAtMs = closesAtMs + (isRehearsal(saleId) ? rehearsalKeptMs : keptMs);
    const joining = accounts.flatMap(({ pseudonym, drawn, ofPerson }) => [
      pseudonym,
      drawn,
      ofPerson?.pseudonym ?? '',
      ofPerson?.drawn ?? 0,
    ]);
    const keys = lineKeysOf(saleId);
    const [, numbers, ofPersons] = await scripts.joinLine.run<['joined', number[], number[]]>(
      this.redis,
      [keys.line, keys.numbers, keys.renewed, keys.used],
      [drawAtMs, opensAtMs, closesAtMs, joined, last, expiresAtMs, ...joining],
    );
    return { numbers, ofPersons };
  }

  /** Reads the line of a sale. Null if the sale has no line. @throws InfrastructureError */
  look(saleId: string): Promise<Looked | null> {
    return this.read(lineKeysOf(saleId).line);
  }

  /** Reads the pace that all lines of the platform share, and the reports of the gateways. @throws InfrastructureError */
  lookAtPace(): Promise<Looked | null> {
    return this.read(paceKey);
  }

  /** Writes the next state of a line, unless `version` is outdated. @throws InfrastructureError */
  advance(saleId: string, version: number, fields: Fields): Promise<'advanced' | 'outdated'> {
    return this.write(lineKeysOf(saleId).line, version, fields);
  }

  /** Writes a line that Redis has lost. @throws InfrastructureError */
  async restore({ saleId, ...waitingLine }: WaitingLine, version: number, counter: string): Promise<void> {
    const { drawAtMs, opensAtMs, closesAtMs, joined, last } = waitingLine;
    const { beacon, digest, draw } = waitingLine;
    await this.advance(saleId, version, {
      drawAtMs,
      opensAtMs,
      closesAtMs,
      joined,
      last,
      counter,
      ...(beacon ? { beacon: JSON.stringify(beacon) } : {}),
      ...(digest === undefined ? {} : { digest }),
      ...(draw ? { draw: JSON.stringify(draw) } : {}),
    });
  }

  /** As {@link advance}, for the pace. @throws InfrastructureError */
  advancePace(version: number, fields: Fields): Promise<'advanced' | 'outdated'> {
    return this.write(paceKey, version, fields);
  }

  /** Stores a gateway's report about called buyers. @throws InfrastructureError; the report may have been counted */
  async report({ lines: waitingLines, watched: _, ...report }: RequestOf<'report-line'>, nowMs: number): Promise<void> {
    await this.redis
      .hset(paceKey, `gateway ${report.gateway}`, JSON.stringify({ ...report, atMs: nowMs }))
      .catch(asOutage);
    await Promise.all(
      waitingLines
        .filter(({ came }) => came > 0)
        .map(({ saleId, came, units }) =>
          scripts.reportLine.run<'noted'>(this.redis, [lineKeysOf(saleId).line], [came, units]),
        ),
    );
  }

  /** Deletes the reports of gateways that have stopped. @throws InfrastructureError */
  async forgetGateways(names: readonly string[]): Promise<void> {
    if (names.length > 0) await this.redis.hdel(paceKey, ...names).catch(asOutage);
  }

  /** Which of these sales have a line. @throws InfrastructureError */
  async having(saleIds: readonly string[]): Promise<string[]> {
    const found = await Promise.all(saleIds.map((saleId) => this.redis.exists(lineKeysOf(saleId).line))).catch(
      asOutage,
    );
    return saleIds.filter((_, at) => found[at] === 1);
  }

  /** Which of these accounts are in a line. @returns null if the sale has no line. @throws InfrastructureError */
  async find(saleId: string, pseudonyms: readonly string[]): Promise<string[] | null> {
    const numbers = await this.redis.hmget(lineKeysOf(saleId).numbers, ...pseudonyms).catch(asOutage);
    const found = pseudonyms.filter((_, at) => numbers[at] !== null);
    return found.length > 0 || (await this.having([saleId])).length > 0 ? found : null;
  }

  /**
   * The numbers of all persons in a line, page by page. The number is 0 in the draw. A person who has joined again comes twice.
   * @throws InfrastructureError
   */
  async *pages(saleId: string): AsyncGenerator<[pseudonym: string, number: number][]> {
    const { numbers, renewed } = lineKeysOf(saleId);
    yield* this.scan(numbers);
    for await (const page of this.scan(renewed)) if (page.length > 0) yield page;
  }

  /**
   * Deletes the numbers of all accounts a minute later, when Postgres has them and the sale is over. Until then, the buyers of a sale that
   * was called off can be told. @throws InfrastructureError
   */
  async forgetNumbers(saleId: string): Promise<void> {
    const { numbers, renewed, used, uses } = lineKeysOf(saleId);
    await Promise.all([numbers, renewed, used, uses].map((key) => this.redis.expire(key, 60))).catch(asOutage);
  }

  private async *scan(key: string): AsyncGenerator<[pseudonym: string, number: number][]> {
    let cursor = '0';
    do {
      const [next, pairs] = await this.redis.hscan(key, cursor, 'COUNT', 2_000).catch(asOutage);
      // The map removes duplicates: Redis may return an account twice, and Postgres cannot write the same row twice in one statement.
      yield [...mapOf(pairs)].map(([pseudonym, number]) => [pseudonym, Number(number)]);
      cursor = next;
    } while (cursor !== '0');
  }

  private async read(key: string): Promise<Looked | null> {
    const [word, nowMs, ...pairs] = await scripts.lookAtLine.run<['known' | 'no-line', string, ...string[]]>(
      this.redis,
      [key],
      [],
    );
    if (word === 'no-line') return null;
    const fields = mapOf(pairs);
    return { nowMs: Number(nowMs), version: Number(fields.get('version') ?? '0'), fields };
  }

  private write(key: string, version: number, fields: Fields): Promise<'advanced' | 'outdated'> {
    const args = [version, nextVersion(version), ...Object.entries(fields).flat()];
    return scripts.advanceLine.run(this.redis, [key], args);
  }
}

/** The next version of a line. It contains the time, so that versions still increase after Redis has lost the line. */
export const nextVersion = (version: number): number => Math.max(version + 1, Date.now());

const paceKey = 'line-pace:floodgate';

/** The fields of a hash, which Redis returns as `[field, value, field, value, …]`. */
function mapOf(pairs: readonly string[]): Map<string, string> {
  const fields = new Map<string, string>();
  for (let at = 0; at < pairs.length; at += 2) fields.set(pairs[at]!, pairs[at + 1]!);
  return fields;
}

function asOutage(error: unknown): never {
  throw new InfrastructureError('redis line', { cause: error });
}

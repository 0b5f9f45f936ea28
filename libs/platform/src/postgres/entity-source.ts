import { DataSource, DefaultNamingStrategy, QueryResult, type EntityManager } from 'typeorm';
import type { PostgresDriver } from 'typeorm/driver/postgres/PostgresDriver.js';
import { PostgresQueryRunner } from 'typeorm/driver/postgres/PostgresQueryRunner.js';
import type { IsolationLevel } from 'typeorm/driver/types/IsolationLevel.js';
import pg from 'pg';

/** A class with `@Entity()`. */
export type EntityClass = new () => object;

/** The server's time, as a value that a repository writes. All instances of a service share this clock. */
export const serverTime = (): string => 'clock_timestamp()';

/** A pool or a transaction. */
interface Session {
  execute(text: string, values?: unknown[]): Promise<pg.QueryResult>;
}

interface Pool extends Session {
  transaction(
    work: (tx: Session) => Promise<void>,
    options: { isolation?: Lowercase<Exclude<IsolationLevel, 'READ UNCOMMITTED' | 'SNAPSHOT'>>; attemptsMax: number },
  ): Promise<void>;
}

/**
 * TypeORM's DataSource without connections of its own. It sends every statement through the service's pool, so repositories have the same
 * time limits, errors, traces and rules for poolers as plain SQL.
 */
export class EntitySource extends DataSource {
  declare driver: PostgresDriver;

  constructor(
    private readonly pool: Pool,
    entities: readonly EntityClass[],
  ) {
    // Without `driver`, TypeORM would look for pg in node_modules, which an installed platform does not have.
    super({ type: 'postgres', driver: pg, entities: [...entities], namingStrategy: new SnakeCaseColumns() });
  }

  /** Reads the decorators of the entities. It does not ask the server. */
  override async initialize(): Promise<this> {
    await this.buildMetadatas();
    return this;
  }

  override createQueryRunner(): Runner {
    return this.withManager(new Runner(this.driver, this.pool));
  }

  /** A manager whose statements belong to a transaction that is already open. */
  managerIn(tx: Session): EntityManager {
    return this.withManager(new Runner(this.driver, this.pool).join(tx)).manager;
  }

  private withManager(runner: Runner): Runner {
    runner.manager = this.createEntityManager(runner);
    return runner;
  }
}

/** The property `createdAt` is the column `created_at`. */
class SnakeCaseColumns extends DefaultNamingStrategy {
  override columnName(property: string, given: string | undefined, prefixes: string[]): string {
    return [...prefixes, given ?? property].join('_').replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
  }
}

const isolations = {
  'READ UNCOMMITTED': 'read committed',
  'READ COMMITTED': 'read committed',
  'REPEATABLE READ': 'repeatable read',
  SNAPSHOT: 'repeatable read',
  SERIALIZABLE: 'serializable',
} as const;

class Runner extends PostgresQueryRunner {
  private tx: Session | undefined;
  /** Ends the transaction that this runner has begun. */
  private end: ((how: 'commit' | 'rollback') => Promise<void>) | undefined;

  constructor(
    driver: PostgresDriver,
    private readonly pool: Pool,
  ) {
    super(driver, 'master');
  }

  join(tx: Session | undefined): this {
    this.tx = tx;
    this.isTransactionActive = tx !== undefined;
    this.transactionDepth = Number(this.isTransactionActive);
    return this;
  }

  /** Errors are not wrapped in TypeORM's QueryFailedError, which would carry the values of the statement into the log. */
  override query<T>(text: string, values?: unknown[], isStructured?: boolean): Promise<T>;
  override async query(text: string, values?: unknown[], isStructured = false): Promise<unknown> {
    const { command, rows, rowCount } = await (this.tx ?? this.pool).execute(text, values);
    const raw = command === 'UPDATE' || command === 'DELETE' ? [rows, rowCount] : rows;
    return isStructured ? Object.assign(new QueryResult(), { raw, records: rows, affected: rowCount }) : raw;
  }

  /**
   * `save` and `remove` begin a transaction if they are in none. It gets one attempt, because only the caller can repeat its work. Inside
   * a transaction, TypeORM sets a savepoint.
   */
  override async startTransaction(level: IsolationLevel = 'READ COMMITTED'): Promise<void> {
    if (this.tx) return super.startTransaction();
    const begun = Promise.withResolvers<Session>();
    const work = Promise.withResolvers<void>();
    const ended = this.pool.transaction((tx) => (begun.resolve(tx), work.promise), {
      isolation: isolations[level],
      attemptsMax: 1,
    });
    ended.catch(begun.reject);
    this.join(await begun.promise);
    this.end = async (how) => {
      this.join(undefined);
      if (how === 'commit') work.resolve();
      else work.reject(new Error('rolled back'));
      await (how === 'commit' ? ended : ended.catch(() => undefined));
    };
  }

  override commitTransaction(): Promise<void> {
    return this.end && this.transactionDepth === 1 ? this.end('commit') : super.commitTransaction();
  }

  override rollbackTransaction(): Promise<void> {
    return this.end && this.transactionDepth === 1 ? this.end('rollback') : super.rollbackTransaction();
  }
}

import { setTimeout as delay } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import pg from 'pg';
import type { EntityManager, ObjectLiteral, Repository } from 'typeorm';
import { errorText } from '../errors.js';
import { traced } from '../telemetry/trace.js';
import { aside } from '../telemetry/work.js';
import { EntitySource, type EntityClass } from './entity-source.js';
import { isAway, isLockTimeout, isOutOfConnections, isRetryable, translate } from './postgres-errors.js';
import {
  localSettings,
  readSettingsSql,
  requireSettings,
  routeOf,
  startupParameters,
  timeouts,
  type Route,
} from './session-settings.js';
import { noteChanges } from './table-changes.js';

export interface DatabaseOptions {
  url: string;
  schema: string;
  applicationName: string;
  /** Most connections; default 10. */
  connectionsMax?: number;
  /** The tables that have a repository. */
  entities?: readonly EntityClass[];
}

/** SQL text, or text with a name, which is prepared once per direct connection. */
export type Statement = string | { name?: string; text: string; values?: unknown[]; query_timeout?: number };

export interface TransactionOptions {
  isolation?: 'read committed' | 'repeatable read' | 'serializable';
  /** Most attempts after serialization failures, deadlocks and lock time-outs; default 5. */
  attemptsMax?: number;
}

/** The server limits statements by itself. If it has not answered this much later, it no longer answers at all. */
const responseMs = 3_000;

// All our bigints (ids, milliseconds, units) are safe integers. As strings they would compare and add wrongly.
const int8TypeId = 20;
const types: pg.CustomTypesConfig = {
  getTypeParser: ((oid: number, format?: 'text' | 'binary') =>
    oid === int8TypeId && format !== 'binary'
      ? Number
      : (pg.types.getTypeParser as (oid: number, format?: string) => unknown)(
          oid,
          format,
        )) as typeof pg.types.getTypeParser,
};

/**
 * A pool of connections to the service's own schema, directly or through a pooler. If the server is down, it throws
 * InfrastructureError; other errors are pg's own.
 */
export class Database {
  /** The source of repositories. They work after {@link open}. */
  readonly dataSource: EntitySource;
  /** When the server last refused a connection because it has too many, by `performance.now()`. */
  outOfConnectionsAtMs = -Infinity;
  /** Only the pool of the route opens connections. */
  private readonly pools: Record<Route, pg.Pool>;
  /** For {@link reachable} and {@link observe}: transactions that wait for locks can occupy all other connections. */
  private readonly probe: pg.Pool;
  private readonly logger: Logger;
  /** Known when {@link open} has succeeded. */
  private route: Route | undefined;
  private opening: Promise<Route> | undefined;
  private readonly localSettings: string;

  constructor(readonly options: DatabaseOptions) {
    this.logger = new Logger(`postgres ${options.schema}`);
    this.dataSource = new EntitySource(this, options.entities ?? []);
    this.localSettings = localSettings(options.schema, options.applicationName);
    const connection: pg.PoolConfig = {
      connectionString: options.url,
      application_name: options.applicationName,
      connectionTimeoutMillis: timeouts.connectMs,
      query_timeout: timeouts.statementMs + responseMs,
      idleTimeoutMillis: 30_000,
      keepAlive: true,
      max: options.connectionsMax ?? 10,
      types,
    };
    this.pools = {
      direct: new pg.Pool({ ...connection, ...startupParameters(options.schema) }),
      pooler: new pg.Pool(connection),
    };
    this.probe = new pg.Pool({ ...connection, max: 1 });
    // An idle connection has broken. Without a listener the process would end.
    for (const pool of this.allPools) pool.on('error', (error) => aside(() => this.logger.warn(errorText(error))));
  }

  get pool(): pg.Pool {
    return this.pools[this.route ?? 'direct'];
  }

  /**
   * Finds out once whether a pooler is in between, and checks that schema and time-outs are in force. The first statement calls it, too.
   * @throws InfrastructureError if the server is down; another error, with the cause, if a setting is wrong
   */
  open(): Promise<Route> {
    this.opening ??= this.findRoute().catch((error: unknown) => {
      this.opening = undefined;
      throw translate(error, 'not-done');
    });
    return this.opening;
  }

  /**
   * Runs one statement alone. Behind a pooler it gets a transaction, which has the settings.
   * @throws InfrastructureError with outcome `unknown` if the connection broke meanwhile
   */
  query<T = Record<string, unknown>>(statement: Statement, values?: unknown[]): Promise<T[]> {
    return this.execute(statement, values).then(rowsOf<T>);
  }

  /** Like {@link query}, but also returns the number of changed rows. */
  execute(statement: Statement, values?: unknown[]): Promise<pg.QueryResult> {
    if (this.route === undefined) return this.open().then(() => this.execute(statement, values));
    if (this.route === 'pooler') return this.transaction((tx) => tx.execute(statement, values), { attemptsMax: 1 });
    return traced(
      () => nameOf(statement),
      clientSpan,
      () => this.executeAlone(statement, values),
    );
  }

  /**
   * Reads one page of rows in the order of an index, like {@link query}. Postgres underestimates a table that has just
   * grown, and would sort all remaining rows for each page: a quarter of a million rows took half a minute instead of
   * seconds.
   */
  page<T = Record<string, unknown>>(statement: Statement, values?: unknown[]): Promise<T[]> {
    return this.transaction(async (tx) => {
      await tx.query('SET LOCAL enable_bitmapscan = off');
      return tx.query<T>(statement, values);
    });
  }

  /**
   * Commits all of `work` or nothing. `work` runs again after a serialization failure, a deadlock or a lock time-out,
   * so it must have no other effects.
   * @throws InfrastructureError; its outcome is `unknown` only if COMMIT was sent and not answered
   */
  transaction<T>(work: (tx: Transaction) => Promise<T>, options: TransactionOptions = {}): Promise<T> {
    return traced('transaction', clientSpan, () => this.tryRepeatedly(work, options));
  }

  /** Whether the server answers. */
  async reachable(): Promise<boolean> {
    try {
      await this.probe.query('SELECT 1');
      return true;
    } catch {
      return false;
    }
  }

  /**
   * Runs quick statements without parameters, even while transactions occupy the whole pool. It fails rather than wait for a lock, because
   * the readiness check shares its connection. The statements form one implicit transaction, so the settings also hold behind a pooler.
   */
  async observe<T>(text: string): Promise<T[]> {
    const limits = 'SET LOCAL lock_timeout = 100; SET LOCAL statement_timeout = 1500';
    const results: unknown = await this.probe.query(`${this.localSettings}; ${limits}; ${text}`).catch((error) => {
      this.noteRefusal(error);
      throw error;
    });
    return rowsOf<T>((results as pg.QueryResult[]).at(-1)!);
  }

  async close(): Promise<void> {
    for (const pool of this.allPools) if (!pool.ended) await pool.end();
  }

  private get allPools(): pg.Pool[] {
    return [this.probe, ...Object.values(this.pools)];
  }

  private async findRoute(): Promise<Route> {
    const { client, release } = await this.acquire(this.probe);
    const route = await routeOf(client).catch((error: unknown) => {
      release(true);
      throw error;
    });
    release(false);
    const [found] = await this.tryTransaction(route, (tx) => tx.query<Record<string, string>>(readSettingsSql), {});
    requireSettings(found!, this.options.schema);
    if (route === 'pooler') this.logger.log('connected through a pooler: each transaction sets schema and time-outs');
    await this.dataSource.initialize();
    this.route = route;
    return route;
  }

  private async acquire(pool: pg.Pool): Promise<{ client: pg.PoolClient; release: (broken: boolean) => void }> {
    let client: pg.PoolClient;
    try {
      client = await pool.connect();
    } catch (error) {
      this.noteRefusal(error);
      throw translate(error, 'not-done');
    }
    // A broken connection also emits an event, which would end the process without a listener. The statement itself fails anyway.
    const onError = () => undefined;
    client.on('error', onError);
    return {
      client,
      release: (broken) => {
        client.off('error', onError);
        client.release(broken);
      },
    };
  }

  private noteRefusal(error: unknown): void {
    if (isOutOfConnections(error)) this.outOfConnectionsAtMs = performance.now();
  }

  private async executeAlone(statement: Statement, values?: unknown[]): Promise<pg.QueryResult> {
    const { client, release } = await this.acquire(this.pools.direct);
    let broken = false;
    try {
      return await run(client, 'direct', statement, values);
    } catch (error) {
      broken = isAway(error);
      throw translate(error, 'unknown');
    } finally {
      release(broken);
    }
  }

  private async tryRepeatedly<T>(work: (tx: Transaction) => Promise<T>, options: TransactionOptions): Promise<T> {
    const attemptsMax = options.attemptsMax ?? 5;
    const route = this.route ?? (await this.open());
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.tryTransaction(route, work, options);
      } catch (error) {
        if (attempt >= attemptsMax || !isRetryable(error)) throw error;
        // A random wait, so that the two transactions of a deadlock do not meet again at once.
        await delay(10 + Math.random() * 190);
      }
    }
  }

  private async tryTransaction<T>(
    route: Route,
    work: (tx: Transaction) => Promise<T>,
    options: TransactionOptions,
  ): Promise<T> {
    const { client, release } = await this.acquire(this.pools[route]);
    const tx = new Transaction(client, route, this.dataSource);
    const begin = `BEGIN ISOLATION LEVEL ${options.isolation ?? 'read committed'}`;
    let committing = false;
    let broken = false;
    try {
      await client.query(route === 'direct' ? begin : `${begin}; ${this.localSettings}`);
      const result = await work(tx);
      committing = true;
      const { command } = await client.query('COMMIT');
      // Postgres answers the COMMIT of a failed transaction with ROLLBACK, and without an error.
      if (command !== 'COMMIT') throw new Error('the transaction had failed and was rolled back');
      tx.committed(this.logger);
      return result;
    } catch (error) {
      broken = isAway(error) || !(await rolledBack(client));
      throw translate(error, committing ? 'unknown' : 'not-done');
    } finally {
      release(broken);
    }
  }
}

export class Transaction {
  private readonly afterwards = new Set<() => void>();
  private manager: EntityManager | undefined;

  constructor(
    private readonly client: pg.PoolClient,
    private readonly route: Route,
    private readonly dataSource: EntitySource,
  ) {}

  query<T = Record<string, unknown>>(statement: Statement, values?: unknown[]): Promise<T[]> {
    return this.execute(statement, values).then(rowsOf<T>);
  }

  execute(statement: Statement, values?: unknown[]): Promise<pg.QueryResult> {
    return traced(
      () => nameOf(statement),
      clientSpan,
      () => run(this.client, this.route, statement, values),
    );
  }

  /** Like {@link query}, for a statement that may take longer than the usual limit. The new limit holds until the transaction ends. */
  async queryLong<T>(text: string, values: unknown[], timeoutMs: number): Promise<T[]> {
    await this.query(`SET LOCAL statement_timeout = ${timeoutMs}`);
    return this.query<T>({ text, values, query_timeout: timeoutMs + responseMs });
  }

  /** The same repository, inside this transaction. An injected repository runs each statement alone, on another connection. */
  with<Entity extends ObjectLiteral>(repository: Repository<Entity>): Repository<Entity> {
    this.manager ??= this.dataSource.managerIn(this);
    return this.manager.getRepository(repository.target);
  }

  /**
   * Runs once after the COMMIT, also if the same function is passed again. A crash may skip it, so use it only for
   * optional things such as waking the relay.
   */
  afterCommit(run: () => void): void {
    this.afterwards.add(run);
  }

  committed(logger: Logger): void {
    for (const run of this.afterwards) {
      try {
        run();
      } catch (error) {
        logger.error(errorText(error));
      }
    }
  }
}

const clientSpan = { kind: 'client', attributes: { 'db.system.name': 'postgresql' } } as const;

/** The name of a statement in a trace. Never its text, which may contain a value. */
const nameOf = (statement: Statement): string =>
  (typeof statement === 'string' ? undefined : statement.name) ??
  (typeof statement === 'string' ? statement : statement.text).trim().split(/\s/, 1)[0]!;

const rowsOf = <T>({ rows }: pg.QueryResult): T[] => rows as T[];

async function run(
  client: pg.PoolClient,
  route: Route,
  statement: Statement,
  values?: unknown[],
): Promise<pg.QueryResult> {
  const given = typeof statement === 'string' ? { text: statement } : statement;
  // A prepared statement belongs to a session, and behind a pooler the next transaction may get another one.
  const config = route === 'direct' ? given : { ...given, name: undefined };
  try {
    const result = await client.query(values ? { ...config, values } : config);
    if (result.rowCount) noteChanges(given);
    return result;
  } catch (error) {
    // Postgres says only that the wait was too long.
    if (isLockTimeout(error)) error.message += ` (statement ${nameOf(statement)})`;
    throw error;
  }
}

/** Rolls the transaction back. Returns false if that failed, so that the connection cannot be used again. */
async function rolledBack(client: pg.PoolClient): Promise<boolean> {
  try {
    await client.query('ROLLBACK');
    return true;
  } catch {
    return false;
  }
}

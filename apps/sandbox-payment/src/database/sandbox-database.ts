import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync, type SQLInputValue, type StatementSync } from 'node:sqlite';
import { Injectable, type OnApplicationShutdown } from '@nestjs/common';

const schema = readFileSync(new URL('./sandbox-database.sql', import.meta.url), 'utf8');

const added = [
  ['payment', 'late_capture_at_ms', 'INTEGER'],
  ['payment', 'refund_failures', 'INTEGER NOT NULL DEFAULT 0'],
  ['payment', 'returned', 'INTEGER NOT NULL DEFAULT 0'],
  ['notice', 'concurrent', 'INTEGER NOT NULL DEFAULT 0'],
  ['notice', 'lies', `TEXT NOT NULL DEFAULT ''`],
] as const;

interface Waiting {
  run: () => unknown;
  resolve: (value: unknown) => void;
  reject: (error: unknown) => void;
}

/**
 * The provider's database, a SQLite file. When the promise of `write` resolves, the change survives a SIGKILL and a power loss, because
 * each commit is synced to the disk. Concurrent writes share a commit, because a sync is slow.
 */
@Injectable()
export class SandboxDatabase implements OnApplicationShutdown {
  private readonly db: DatabaseSync;
  private readonly statements = new Map<string, StatementSync>();
  private waiting: Waiting[] = [];

  constructor(file: string) {
    mkdirSync(path.dirname(file), { recursive: true });
    this.db = new DatabaseSync(file, { timeout: 5_000 });
    this.db.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA foreign_keys = ON;');
    this.db.exec(schema);
    // Adds the columns that a file from an earlier version does not have.
    for (const [table, column, type] of added) this.addColumn(table, column, type);
    this.db.exec(
      'CREATE INDEX IF NOT EXISTS payment_late ON payment (late_capture_at_ms) WHERE late_capture_at_ms IS NOT NULL',
    );
  }

  /** Runs a statement that writes. Returns the number of changed rows. */
  run(sql: string, ...values: SQLInputValue[]): number {
    return Number(this.prepared(sql).run(...values).changes);
  }

  all<Row>(sql: string, ...values: SQLInputValue[]): Row[] {
    return this.prepared(sql).all(...values) as Row[];
  }

  /**
   * Runs the synchronous function `work` in a transaction, and resolves with its result after the commit. Functions run in the order of the
   * calls. If one throws, only its own changes are undone and only its own promise is rejected.
   */
  write<T>(work: () => T): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      this.waiting.push({ run: work, resolve: resolve as (value: unknown) => void, reject });
      if (this.waiting.length === 1) setImmediate(() => this.commit());
    });
  }

  /** Whether the file can be read. */
  readable(): boolean {
    return this.db.isOpen && this.all('SELECT 1 AS one').length > 0;
  }

  onApplicationShutdown(): void {
    this.commit();
    if (this.db.isOpen) this.db.close();
  }

  private prepared(sql: string): StatementSync {
    return this.statements.getOrInsertComputed(sql, () => this.db.prepare(sql));
  }

  private addColumn(table: string, column: string, type: string): void {
    const columns = this.all<{ name: string }>(`SELECT name FROM pragma_table_info('${table}')`);
    if (!columns.some(({ name }) => name === column)) this.db.exec(`ALTER TABLE ${table} ADD COLUMN ${column} ${type}`);
  }

  private commit(): void {
    const batch = this.waiting;
    this.waiting = [];
    if (batch.length === 0) return;
    try {
      this.db.exec('BEGIN IMMEDIATE');
      const settle = batch.map((one) => this.runAlone(one));
      this.db.exec('COMMIT');
      for (const done of settle) done();
    } catch (error) {
      if (this.db.isOpen && this.db.isTransaction) this.db.exec('ROLLBACK');
      for (const one of batch) one.reject(error);
    }
  }

  private runAlone(one: Waiting): () => void {
    this.db.exec('SAVEPOINT one');
    try {
      const value = one.run();
      this.db.exec('RELEASE one');
      return () => one.resolve(value);
    } catch (error) {
      this.db.exec('ROLLBACK TO one; RELEASE one');
      return () => one.reject(error);
    }
  }
}

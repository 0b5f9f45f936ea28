import { afterAll, afterEach, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { Logger } from '@nestjs/common';
import pg from 'pg';
import { InfrastructureError } from '../errors.js';
import { dataFormat } from '../instance/instance.js';
import { eventually, gate } from '../support/eventually.js';
import { createDatabase } from '../support/test-database.js';
import { TcpProxy } from '../support/tcp-proxy.js';
import { Database } from './database.js';
import { migrate } from './migrations.js';
import type { Migration } from './migration.js';

const createAccounts: Migration = {
  name: 'CreateAccounts1700000000000',
  sql: [
    'CREATE TABLE account (id text PRIMARY KEY, units bigint NOT NULL)',
    "INSERT INTO account VALUES ('a', 1), ('b', 2)",
  ],
};

describe('Postgres', () => {
  let disposable: Awaited<ReturnType<typeof createDatabase>>;
  let proxy: TcpProxy;
  let url: string;
  let database: Database;
  const schema = 'own';

  const migration = (through = disposable.url) =>
    migrate({ url: through, schema, applicationName: 'test', migrations: [createAccounts] });

  beforeAll(async () => {
    disposable = await createDatabase();
    proxy = new TcpProxy(new URL(disposable.url));
    url = await proxy.start();
    await Promise.all([migration(), migration(), migration()]);
    database = new Database({ url, schema, applicationName: 'test', connectionsMax: 4 });
  });

  afterEach(async () => {
    proxy.release();
    proxy.accept();
    await eventually(async () => expect(await database.reachable()).toBe(true));
  });

  afterAll(async () => {
    await database.close();
    await proxy.stop();
    await disposable.drop();
  });

  it('is not migrated for a service with other secrets, or for one that does not know the format', async () => {
    const start = (secrets: Record<string, string[]>) =>
      migrate({ url: disposable.url, schema: 'never', applicationName: 'test', migrations: [], secrets });
    await migrate({
      url: disposable.url,
      schema,
      applicationName: 'test',
      migrations: [createAccounts],
      secrets: { code: ['right'] },
    });
    await expect(start({ code: ['wrong'] })).rejects.toThrow(
      /^this database cannot be used: .* which has other secrets \(code\)$/,
    );
    await database.query('UPDATE floodgate.instance SET format = format + 1');
    await expect(start({})).rejects.toThrow(`its data has format ${dataFormat + 1}`);
    await database.query('UPDATE floodgate.instance SET format = format - 1');
    expect(await database.query(`SELECT to_regnamespace('never') AS schema`)).toEqual([{ schema: null }]);
  });

  it('is not used by a service that has dropped a key which stored rows still need', async () => {
    const migrations = [{ name: 'CreateVoucher1700000000000', sql: ['CREATE TABLE voucher (key_id text)'] }];
    const start = (...ids: string[]) =>
      migrate({
        url: disposable.url,
        schema: 'sealed',
        applicationName: 'test',
        migrations,
        secrets: { voucher: ids.map((id) => `secret of ${id}`) },
        keys: { setting: 'VOUCHER_KEYS', secret: 'voucher', ids, tables: ['voucher'] },
      });
    await start('k1');
    await database.query(`INSERT INTO sealed.voucher VALUES ('k1'), (NULL)`);
    await start('k2', 'k1');
    await expect(start('k2')).rejects.toThrow('VOUCHER_KEYS has no key k1, which rows of the table voucher still need');
    await database.query(`UPDATE sealed.voucher SET key_id = 'k2' WHERE key_id = 'k1'`);
    await expect(start('k2')).resolves.toBeUndefined();
  });

  it('is reachable while transactions hold all connections', async () => {
    const { opened, open } = gate();
    const transactions = Array.from({ length: 4 }, () => database.transaction(() => opened));
    await eventually(() => expect(database.pool.totalCount - database.pool.idleCount).toBe(4));
    expect(await database.reachable()).toBe(true);
    open();
    await Promise.all(transactions);
  });

  const units = async (id: string) =>
    (
      await database.query<{ units: number }>({ name: 'units', text: 'SELECT units FROM account WHERE id = $1' }, [id])
    )[0]?.units;
  const add = (id: string, count: number) =>
    database.transaction(async (tx) => {
      await tx.query('UPDATE account SET units = units + $2 WHERE id = $1', [id, count]);
    });
  const outage = async (attempt: Promise<unknown>) => {
    const error = await attempt.then(
      () => null,
      (reason: unknown) => reason,
    );
    expect(error).toBeInstanceOf(InfrastructureError);
    return (error as InfrastructureError).outcome;
  };

  it('reads a page along the index even if the table has just grown, instead of sorting all remaining rows', async () => {
    await database.query(
      'CREATE TABLE grown (sale text, id text, units int, PRIMARY KEY (sale, id)) WITH (autovacuum_enabled = false)',
    );
    await database.query(`INSERT INTO grown SELECT 's', md5(n::text), n FROM generate_series(1, 50000) AS n`);
    const explain = [
      `EXPLAIN SELECT * FROM grown WHERE sale = $1 AND id > $2 ORDER BY id LIMIT 100`,
      ['s', '3'],
    ] as const;
    const planOf = (rows: Record<string, unknown>[]) => rows.map((row) => row['QUERY PLAN']).join('\n');
    expect(planOf(await database.query(explain[0], [...explain[1]]))).toContain('Sort');
    expect(planOf(await database.page(explain[0], [...explain[1]]))).not.toContain('Sort');
  });

  it('migrates its own schema once, even if several instances start together', async () => {
    expect(
      await database.query('SELECT table_schema, table_name FROM information_schema.tables WHERE table_name = $1', [
        'account',
      ]),
    ).toEqual([{ table_schema: 'own', table_name: 'account' }]);
    expect(await database.query('SELECT count(*) AS count FROM own.migrations')).toEqual([{ count: 1 }]);
  });

  it('waits for a server that is not up yet', async () => {
    proxy.refuse();
    const waiting = migration(url);
    await eventually(async () => expect(await outage(units('a'))).toBe('not-done'));
    proxy.accept();
    await waiting;
  });

  it.each([
    ['"migrations of own"', `SELECT pg_advisory_lock(hashtextextended('migrations of own', 0))`],
    ['the table own.migrations', 'BEGIN; LOCK TABLE own.migrations'],
  ])('a start waits for the lock of %s, which an earlier release holds, and says so', async (lockOf, sql) => {
    const earlier = new pg.Client({ connectionString: disposable.url, application_name: 'earlier' });
    const warn = jest.spyOn(Logger.prototype, 'warn').mockReturnValue();
    await earlier.connect();
    await earlier.query(sql);
    const waiting = migration();
    try {
      const line = new RegExp(`^waiting for the lock of ${lockOf}, behind Postgres process \\d+ \\(earlier, idle`);
      await eventually(() => expect(warn).toHaveBeenCalledWith(expect.stringMatching(line)));
    } finally {
      warn.mockRestore();
      await earlier.end();
      await waiting;
    }
  });

  it('serves queries while a migration waits behind a backup, and migrates once the backup has ended', async () => {
    const backup = new pg.Client({ connectionString: disposable.url, application_name: 'pg_dump' });
    const warn = jest.spyOn(Logger.prototype, 'warn').mockReturnValue();
    const logged = (line: RegExp) => eventually(() => expect(warn).toHaveBeenCalledWith(expect.stringMatching(line)));
    const addNote: Migration = {
      name: 'AddNote1700000000001',
      sql: ['CREATE TABLE note (id text)', 'ALTER TABLE account ADD COLUMN note text'],
    };
    await backup.connect();
    await backup.query('BEGIN; LOCK TABLE own.account IN ACCESS SHARE MODE');
    const migrations = [createAccounts, addNote];
    const migrating = migrate({ url: disposable.url, schema, applicationName: 'test', migrations });
    try {
      await logged(/^waiting for the lock of the table own.account, behind Postgres process \d+ \(pg_dump, idle/);
      expect(await units('a').catch(String)).toBe(1);
      await logged(/^the migration AddNote1700000000001 was rolled back .* \(attempt 2\), retrying in 2 s$/);
      // An instance of the previous release can still start.
      await migration();
    } finally {
      warn.mockRestore();
      await backup.end();
      await migrating;
    }
    expect(await database.query("SELECT note FROM account WHERE id = 'a'")).toEqual([{ note: null }]);
  });

  it('a start on a read-only server ends, instead of waiting as for an outage', async () => {
    await expect(migration(`${disposable.url}?options=-c default_transaction_read_only=on`)).rejects.toThrow(
      'it is read-only',
    );
  });

  it('opens only if schema and time-outs are in force, and accepts other time-outs', async () => {
    const open = (parameters: string) => {
      const other = new Database({ url: `${disposable.url}?${parameters}`, schema, applicationName: 'test' });
      return other.open().finally(() => other.close());
    };
    await expect(open('options=-c search_path=public&lock_timeout=0')).rejects.toThrow(
      'search_path is public instead of own, lock_timeout is off',
    );
    expect(await open('statement_timeout=9000')).toBe('direct');
  });

  it('gives a long statement its own time-out', async () => {
    const shown = await database.transaction((tx) => tx.queryLong('SHOW statement_timeout', [], 60_000));
    expect(shown).toEqual([{ statement_timeout: '1min' }]);
  });

  it('reads bigint as a number', async () => {
    expect(await units('b')).toBe(2);
  });

  it('commits all or nothing', async () => {
    await add('a', 10);
    await expect(
      database.transaction(async (tx) => {
        await tx.query("UPDATE account SET units = 0 WHERE id = 'a'");
        throw new Error('no');
      }),
    ).rejects.toThrow('no');
    expect(await units('a')).toBe(11);
  });

  it('a failed transaction does not count as committed even if its work caught the error', async () => {
    await expect(
      database.transaction(async (tx) => {
        await tx.query('SELECT 1 / 0').catch(() => undefined);
      }),
    ).rejects.toThrow('rolled back');
  });

  it('calls afterCommit only after a commit', async () => {
    const calls: string[] = [];
    await database.transaction(async (tx) => {
      tx.afterCommit(() => {
        calls.push('yes');
      });
    });
    await database
      .transaction(async (tx) => {
        tx.afterCommit(() => {
          calls.push('no');
        });
        throw new Error('no');
      })
      .catch(() => undefined);
    expect(calls).toEqual(['yes']);
  });

  it('a deadlock is tried again', async () => {
    const both = [gate(), gate()];
    const winner = gate();
    let tries = 0;
    const cross = (own: number, first: string, second: string) =>
      database.transaction(async (tx) => {
        // Otherwise the retry could take its first row again before the winner wakes up, and cause another deadlock.
        if (++tries > 2) await winner.opened;
        await tx.query('UPDATE account SET units = units + 1 WHERE id = $1', [first]);
        both[own]!.open();
        await both[1 - own]!.opened;
        await tx.query('UPDATE account SET units = units + 1 WHERE id = $1', [second]);
        winner.open();
      });
    const before = [await units('a'), await units('b')];
    await Promise.all([cross(0, 'a', 'b'), cross(1, 'b', 'a')]);
    expect([await units('a'), await units('b')]).toEqual(before.map((count) => count! + 2));
    expect(tries).toBe(3);
  });

  it('a serialization failure is tried again', async () => {
    const before = await units('a');
    let tries = 0;
    await expect(
      database.transaction(async (tx) => {
        await tx.query("UPDATE account SET units = units + 1 WHERE id = 'a'");
        if (++tries < 3)
          await tx.query("DO $$ BEGIN RAISE EXCEPTION 'could not serialize' USING ERRCODE = '40001'; END $$");
      }),
    ).resolves.toBeUndefined();
    expect(tries).toBe(3);
    expect(await units('a')).toBe(before! + 1);
  });

  it('a server that is down is an outage, and nothing was done', async () => {
    proxy.refuse();
    expect(await outage(add('a', 1))).toBe('not-done');
    expect(await database.reachable()).toBe(false);
    // The pool has noticed that its idle connections are broken, so the next statement needs a new one.
    await eventually(() => expect(database.pool.totalCount).toBe(0));
    expect(await outage(units('a'))).toBe('not-done');
  });

  it('a connection that breaks within a transaction leaves nothing', async () => {
    const before = await units('a');
    expect(
      await outage(
        database.transaction(async (tx) => {
          await tx.query("UPDATE account SET units = 0 WHERE id = 'a'");
          proxy.cut();
          await tx.query('SELECT 1');
        }),
      ),
    ).toBe('not-done');
    expect(await units('a')).toBe(before);
  });

  it('the outcome of a COMMIT without a response is unknown', async () => {
    const before = await units('a');
    const commit = outage(
      database.transaction(async (tx) => {
        await tx.query("UPDATE account SET units = units + 5 WHERE id = 'a'");
        proxy.hold();
      }),
    );
    const direct = new Database({ url: disposable.url, schema, applicationName: 'observer', connectionsMax: 1 });
    await eventually(async () =>
      expect(await direct.query("SELECT units FROM account WHERE id = 'a'")).toEqual([{ units: before! + 5 }]),
    );
    await direct.close();
    proxy.cut();
    expect(await commit).toBe('unknown');
  });

  it('a server that ends the session is an outage', async () => {
    expect(await outage(database.query('SELECT pg_terminate_backend(pg_backend_pid())'))).toBe('unknown');
  });

  it('an error of the statement is thrown unchanged', async () => {
    await expect(database.query('SELECT * FROM nowhere')).rejects.toMatchObject({ code: '42P01' });
  });
});

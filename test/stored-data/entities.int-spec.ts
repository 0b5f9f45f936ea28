import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import type { EntityMetadata } from 'typeorm';
import { Database } from '@floodgate/platform';
import { createDatabase } from '@floodgate/platform/testing';
import { services } from '../support/generators/schema-files.js';

const apps = path.resolve(import.meta.dirname, '../../apps');

/** The classes with `@Entity` in the source of all apps. */
const declared = globSync('*/src/**/*.ts', { cwd: apps }).flatMap((file) =>
  [...readFileSync(path.join(apps, file), 'utf8').matchAll(/^@Entity\(.*?\bclass (\w+)/gms)].map(([, name]) => ({
    app: file.split('/')[0],
    name,
  })),
);

/** One line for each column and each key of a table. TypeORM has no type for the ids of transactions. */
const tableSql = `
  SELECT attname || ' ' || format_type(atttypid, NULL) || CASE WHEN attnotnull THEN ' not null' ELSE '' END AS line
  FROM pg_attribute WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped AND atttypid <> 'xid8'::regtype
  UNION ALL
  SELECT CASE contype WHEN 'p' THEN 'primary key ' ELSE 'unique ' END || string_agg(attname, ', ' ORDER BY attname)
  FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY(conkey)
  WHERE conrelid = to_regclass($1) AND contype IN ('p', 'u') GROUP BY pg_constraint.oid, contype`;

function linesOf({ columns, primaryColumns, uniques, dataSource }: EntityMetadata): string[] {
  const names = (some: typeof columns) =>
    some
      .map((column) => column.databaseName)
      .sort()
      .join(', ');
  return [
    ...columns
      .filter((column) => !column.isVirtualProperty)
      .map(
        (column) =>
          `${column.databaseName} ${dataSource.driver.normalizeType(column)}${column.isArray ? '[]' : ''}${column.isNullable ? '' : ' not null'}`,
      ),
    `primary key ${names(primaryColumns)}`,
    ...uniques.map((unique) => `unique ${names(unique.columns)}`),
  ];
}

async function differences(database: Database): Promise<string[]> {
  const found: string[] = [];
  for (const entity of database.dataSource.entityMetadatas) {
    const rows = await database.query<{ line: string }>(tableSql, [entity.tableName]);
    const ofTable = new Set(rows.map(({ line }) => line));
    const ofEntity = new Set(linesOf(entity));
    for (const line of ofTable.difference(ofEntity)) found.push(`only the table ${entity.tableName} has: ${line}`);
    for (const line of ofEntity.difference(ofTable)) found.push(`only ${entity.name} has: ${line}`);
  }
  return found.sort();
}

describe('the entities', () => {
  const databases = new Map<string, Database>();
  const drops: (() => Promise<void>)[] = [];
  beforeAll(async () => {
    for (const [app, options] of Object.entries(services)) {
      const { url, drop } = await createDatabase(options);
      drops.push(drop);
      databases.set(app, new Database({ url, ...options }));
      await databases.get(app)!.open();
    }
  });
  afterAll(async () => {
    for (const database of databases.values()) await database.close();
    for (const drop of drops) await drop();
  });

  it('are all listed in the options of their service', () => {
    const listed = Object.entries(services).flatMap(([app, { entities = [] }]) =>
      entities.map(({ name }) => ({ app, name })),
    );
    expect(new Set(listed)).toEqual(new Set(declared));
  });

  it.each(Object.keys(services))('of %s have the columns and keys of the migrated tables', async (app) => {
    expect(await differences(databases.get(app)!)).toEqual([]);
  });

  it('differ from a table after a migration that they do not follow', async () => {
    const database = databases.get('promotion')!;
    await database.query(`ALTER TABLE shop ADD motto text UNIQUE, DROP CONSTRAINT shop_pkey,
      ALTER merchant_id TYPE varchar, ALTER profile DROP NOT NULL`);

    expect(await differences(database)).toEqual([
      'only ShopEntity has: merchant_id text not null',
      'only ShopEntity has: primary key merchant_id',
      'only ShopEntity has: profile jsonb not null',
      'only the table shop has: merchant_id character varying not null',
      'only the table shop has: motto text',
      'only the table shop has: profile jsonb',
      'only the table shop has: unique motto',
    ]);
  });
});

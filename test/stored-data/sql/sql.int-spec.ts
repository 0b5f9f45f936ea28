import { expect, it } from '@jest/globals';
import type pg from 'pg';
import { readFileSync } from 'node:fs';
import { schemaFiles, services, withSchemas } from '../../support/generators/schema-files.js';
import { mismatchesOf } from './mismatches.js';
import { mistakesFile, statements } from './statements.js';

/** Statements whose text depends on run-time data or a package, by file and a part of the call. Only their own tests cover them. */
const exceptions = [
  ['apps/fulfilment/src/recipient/recipient-finder.ts', 'arrays.map'],
  ['apps/fulfilment/src/sold-orders/sold-order.store.ts', 'pages.join'],
  ['apps/fulfilment/src/sold-orders/sold-order.store.ts', 'statesSql(query)'],
  ['apps/notification/src/delivery/mail-rows.ts', '${assignments}'],
  ['apps/notification/src/remind/reminder-queue.ts', 'planSql'],
  ['apps/order/src/records/person/person.store.ts', 'hindranceSql'],
  ['apps/order/src/records/person/person.store.ts', 'before.values'],
  ['libs/platform/src/health/database-health.ts', 'tables.map'],
  ['libs/platform/src/outbox/outbox.ts', 'VALUES ${rows}'],
  ['libs/platform/src/personal-data/personal-data.ts', 'bindPerson(sql'],
  ['libs/platform/src/personal-data/personal-data.ts', 'bindPerson(statementOf'],
  ['libs/platform/src/personal-data/personal-data.ts', '...waiting'],
] as const;
const excepted = exceptions.map(([file, part]) =>
  statements.find(({ place, code }) => place.startsWith(file) && code.includes(part)),
);

const read = (file: string): string => readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8');

const { files, findings } = await withSchemas(async (client) => ({
  files: await schemaFiles(client),
  findings: await findingsOf(client),
}));

it.each(Object.keys(services))('apps/%s/schema.sql is current (npm run docs)', (app) => {
  expect(read(`apps/${app}/schema.sql`)).toBe(files.get(`apps/${app}/schema.sql`));
});

it('every statement matches the schema, its parameters and its row type', () => {
  expect(findings.filter((finding) => !finding.includes(mistakesFile))).toEqual([]);
});

it('every exception exists, and none is in stock, purchase or payment code', () => {
  expect(exceptions.filter(([file], index) => !excepted[index] || /\/(stock|purchase|payment)\//.test(file))).toEqual(
    [],
  );
});

it('reports each kind of mistake with its file and line', () => {
  const expected = read(mistakesFile)
    .split('\n')
    .flatMap((line, index) => (line.startsWith('  // ') ? `${mistakesFile}:${index + 2}: ${line.slice(5)}` : []));
  expect(expected).not.toEqual([]);
  for (const finding of expected) expect(findings.join('\n')).toContain(finding);
});

async function findingsOf(client: pg.Client): Promise<string[]> {
  const found = new Set<string>();
  const { rows } = await client.query<{ oid: number; typname: string }>('SELECT oid, typname FROM pg_type');
  const typeNames = new Map(rows.map(({ oid, typname }) => [oid, typname]));
  for (const { place, variants } of statements.filter((one) => !excepted.includes(one))) {
    for (const variant of variants()) {
      if (variant instanceof Error) found.add(`${place}: cannot resolve the SQL: ${variant.message}`);
      // Settings have no columns, and are often sent several at once, which Postgres cannot describe.
      if (variant instanceof Error || /^(\s*(SET LOCAL|GRANT) [^;]*(;|$))+$/.test(variant.text)) continue;
      const places = variant.places.join(', from ');
      // A statement that is defined entirely in libs/platform has to match at least one service's schema.
      const owner = Object.entries(services).find(([app]) => places.includes(`apps/${app}/`))?.[1];
      let mismatches: string[] = [];
      for (const { schema } of owner ? [owner] : Object.values(services)) {
        await client.query(`SET search_path = ${schema}`);
        const inSchema = await mismatchesOf(client, typeNames, variant);
        const lacksTable = inSchema[0]?.startsWith('relation ');
        if (!lacksTable || mismatches.length === 0) mismatches = inSchema;
        if (mismatches.length === 0) break;
      }
      if (mismatches.length > 0) found.add(`${places}: ${mismatches.join('; ')}`);
    }
  }
  return [...found];
}

import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { columnsOfRule, Database, migrate, namesIn, PersonalData, type Declaration } from '@floodgate/platform';
import { createDatabase } from '@floodgate/platform/testing';
import { postgres as fulfilment } from '../../../apps/fulfilment/src/app.module.js';
import { personalColumns as ofFulfilment } from '../../../apps/fulfilment/src/person/personal-columns.js';
import { postgres as notification } from '../../../apps/notification/src/app.module.js';
import { personalColumns as ofNotification } from '../../../apps/notification/src/notify-buyer/personal-columns.js';
import { postgres as order } from '../../../apps/order/src/app.module.js';
import { personalColumns as ofOrder } from '../../../apps/order/src/records/person/personal-columns.js';
import { postgres as promotion } from '../../../apps/promotion/src/app.module.js';
import { personalColumns as ofPromotion } from '../../../apps/promotion/src/person/personal-columns.js';

const services = [
  { options: order, declared: ofOrder },
  { options: promotion, declared: ofPromotion },
  { options: fulfilment, declared: ofFulfilment },
  { options: notification, declared: ofNotification },
];

/** The tables of libs/platform: the names of the migrations, and the fingerprints of the installation's secrets. */
const ofPlatform: Declaration = {
  ...Object.fromEntries(services.map(({ options }) => [`${options.schema}.migrations`, { plain: 'name' }])),
  'floodgate.instance': { plain: 'secrets' },
};
const declaration: Declaration = Object.fromEntries([
  ...Object.entries(ofPlatform),
  ...services.flatMap(({ options, declared }) =>
    Object.entries(declared).map(([table, columns]) => [`${options.schema}.${table}`, columns] as const),
  ),
]);

/** Every type needs a declaration, except booleans, times, numbers, intervals and ids. So a new type is not overlooked. */
const catalogueSql = `
  SELECT n.nspname || '.' || c.relname || '.' || a.attname AS name, t.typcategory NOT IN ('B', 'D', 'N', 'T')
    AND t.typname NOT IN ('uuid', 'xid8') AS "mayHaveText"
  FROM pg_attribute a JOIN pg_class c ON c.oid = a.attrelid JOIN pg_namespace n ON n.oid = c.relnamespace
  JOIN pg_type t ON t.oid = a.atttypid
  WHERE c.relkind IN ('r', 'p', 'm') AND a.attnum > 0 AND NOT a.attisdropped AND n.nspname !~ '^(pg_|information_schema$)' ORDER BY 1`;

let server: Awaited<ReturnType<typeof createDatabase>>;
let database: Database;
beforeAll(async () => {
  server = await createDatabase();
  for (const { options } of services) await migrate({ url: server.url, ...options });
  database = new Database({ url: server.url, ...order });
}, 60_000);
afterAll(async () => {
  await database?.close();
  await server?.drop();
});

async function errors(): Promise<string[]> {
  const columns = await database.query<{ name: string; mayHaveText: boolean }>(catalogueSql);
  const declared = Object.entries(declaration).flatMap(([table, { plain, staff, rules = [] }]) =>
    [...namesIn(plain), ...namesIn(staff), ...new Set(rules.flatMap(columnsOfRule))].map((name) => `${table}.${name}`),
  );
  const undeclared = columns.filter(({ name, mayHaveText }) => mayHaveText && !declared.includes(name));
  return [
    ...undeclared.map(({ name }) => `${name}: declare it in personal-columns.ts of its service`),
    ...declared.filter((one) => !columns.some(({ name }) => name === one)).map((one) => `${one}: no such column`),
    ...declared.filter((one, at) => declared.indexOf(one) !== at).map((one) => `${one}: declared twice`),
  ];
}

describe('the declarations of personal data', () => {
  it('name every column that can hold a text, and no column that does not exist', async () => {
    expect(await errors()).toEqual([]);
  });

  it('are checked by a rule that finds mistakes', async () => {
    const known = await errors();
    await database.query(`CREATE TABLE note (a text, b jsonb, c varchar(9)[], d bytea, e inet, f int);
      ALTER TABLE inbox RENAME consumer TO reader`);
    const found = (await errors()).filter((error) => !known.includes(error));
    await database.query('DROP TABLE note; ALTER TABLE inbox RENAME reader TO consumer');
    expect(found.map((error) => error.replace(/: declare .*/, ''))).toEqual([
      ...['orders.inbox.reader', ...['a', 'b', 'c', 'd', 'e'].map((name) => `orders.note.${name}`)],
      'orders.inbox.consumer: no such column',
    ]);
  });
});

describe('a free text about something else', () => {
  const texts = new PersonalData('orders', { letter_run: ofOrder['letter_run']! });

  it.each([
    ['ann+x@shop.example', 'asked by <Ann+X@Shop.example>.', true],
    ['ann+x@shop.example', 'asked by jo.ann+x@shop.example', false],
    ['ann+x@shop.example', 'asked by ann+x@shop.example.org', false],
    ['ann.x@shop.example', 'asked by ann-x@shop.example', false],
    ['harmless', 'harmless', false],
  ])('is erased only if it has the whole mail address: %s in "%s"', async (accountId, reason, isErased) => {
    await database.query(
      `INSERT INTO letter_run (run_id, action, queue, cause, account_id, reason, letters) VALUES ('r', 'discard', 'q', 'c', 'o', $1, 1)`,
      [reason],
    );
    await database.transaction((tx) => texts.erase(tx, { accountId }));
    expect(await database.query('DELETE FROM letter_run RETURNING reason')).toEqual([
      { reason: isErased ? '[erased]' : reason },
    ]);
  });
});

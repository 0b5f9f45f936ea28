import assert from 'node:assert';
import { afterAll, beforeAll, beforeEach, expect, it } from '@jest/globals';
import { Database } from '../postgres/database.js';
import { createDatabase } from '../support/test-database.js';
import { setLogLevel } from '../telemetry/logger.js';
import { metrics } from '../telemetry/metrics.js';
import { LeasedRows, neverSql } from './leased-rows.js';

interface Letter {
  letterId: string;
  town: string;
  attempts: number;
}

let disposable: Awaited<ReturnType<typeof createDatabase>>;
let database: Database;
/** One for each instance of the service. */
const lettersOf = (instance: Database) =>
  new LeasedRows<Letter>(instance, {
    name: 'letter',
    table: 'letter',
    key: { letterId: 'letter_id' },
    keepsFinished: true,
    columns: 't.letter_id AS "letterId", a.town',
    joins: 'JOIN address a USING (letter_id)',
    batchMax: 2,
    backOff: { firstSeconds: 10, maxSeconds: 60 },
    failure: 'a letter was not delivered',
    gauges: { waiting: ['letters_waiting', 'Letters.'], oldestSeconds: ['letter_oldest_seconds', 'Age.'] },
  });

beforeAll(async () => {
  setLogLevel('silent');
  disposable = await createDatabase();
  database = new Database({ url: disposable.url, schema: 'public', applicationName: 'test' });
  await database.query(`CREATE TABLE letter (letter_id text PRIMARY KEY, state text NOT NULL DEFAULT 'WAITING',
      attempts int NOT NULL DEFAULT 0,
    next_attempt_at timestamptz NOT NULL, last_error text, created_at timestamptz NOT NULL DEFAULT clock_timestamp()
      - interval '1 hour', updated_at timestamptz);
    CREATE TABLE address (letter_id text PRIMARY KEY, town text NOT NULL);
    INSERT INTO address VALUES ('a', 'Ayr'), ('b', 'Bath'), ('c', 'Cork'), ('d', 'Deal')`);
});
beforeEach(async () => {
  await database.query(`DELETE FROM letter`);
  await database.query(`INSERT INTO letter (letter_id, next_attempt_at, state) VALUES ('a', now() - interval '3 s', 'WAITING'),
    ('b', now() - interval '2 s', 'WAITING'), ('c', now() - interval '1 s', 'WAITING'), ('d', now(), 'DONE')`);
});
afterAll(async () => {
  await database.close();
  await disposable.drop();
});

const rowOf = async (letterId: string) => {
  const [row] = await database.query(
    `SELECT state, attempts, last_error AS problem,
       round(extract(epoch FROM next_attempt_at - updated_at))::int AS "waitSeconds" FROM letter WHERE letter_id = $1`,
    [letterId],
  );
  return row;
};

it('two instances never work on the same row, and take those first that have waited longest', async () => {
  const first: Letter[] = [];
  const second: Letter[] = [];
  await lettersOf(database).run(async (letter) => {
    first.push(letter);
    if (first.length === 2) await lettersOf(database).run(async (other) => void second.push(other));
  });
  expect(first.map(({ letterId, town, attempts }) => `${letterId} ${town} ${attempts}`).toSorted()).toEqual([
    'a Ayr 1',
    'b Bath 1',
  ]);
  expect(second.map(({ letterId }) => letterId)).toEqual(['c']);
});

it('a row whose work fails is due again after a wait that doubles, and does not disturb the others', async () => {
  const failing = async ({ letterId }: Letter) => {
    if (letterId === 'a') throw new Error('the road is closed');
    await database.query(`UPDATE letter SET state = 'DONE' WHERE letter_id = $1`, [letterId]);
  };
  await lettersOf(database).run(failing);
  expect(await rowOf('a')).toEqual({
    state: 'WAITING',
    attempts: 1,
    problem: 'Error: the road is closed',
    waitSeconds: 10,
  });
  expect(await rowOf('b')).toMatchObject({ state: 'DONE', attempts: 1, problem: null });
  await database.query(`UPDATE letter SET next_attempt_at = now() WHERE letter_id = 'a'`);
  await lettersOf(database).run(failing);
  expect(await rowOf('a')).toMatchObject({ attempts: 2, waitSeconds: 20 });
});

it('a row that was put off without a problem keeps the last one; a finished row stays finished', async () => {
  await database.query(`UPDATE letter SET last_error = 'fog'`);
  const letters = lettersOf(database);
  await letters.run(async (letter) => {
    if (letter.letterId === 'b') await database.query(`UPDATE letter SET state = 'DONE' WHERE letter_id = 'b'`);
    await letters.putOff(letter, 5, null);
  });
  expect(await rowOf('a')).toEqual({ state: 'WAITING', attempts: 1, problem: 'fog', waitSeconds: 5 });
  expect(await rowOf('b')).toMatchObject({ state: 'DONE', waitSeconds: 30 });
});

it('the gauges count what waits for the job, but not what waits for staff', async () => {
  await database.query(`UPDATE letter SET next_attempt_at = ${neverSql} WHERE letter_id = 'a'`);
  await lettersOf(database).run(async () => undefined);
  expect(await metrics.getSingleMetricAsString('letters_waiting')).toMatch(/^letters_waiting 2$/m);
  expect(await metrics.getSingleMetricAsString('letter_oldest_seconds')).toMatch(/^letter_oldest_seconds 36\d\d/m);
});

it.each([
  ['works until no row is due', (): void => undefined, 3],
  ['stops after one batch while the work fails', (): void => assert.fail('the road is closed'), 2],
])('draining %s', async (_, work, attempts) => {
  await lettersOf(database).drain(async () => work(), new AbortController().signal);
  expect(await database.query('SELECT sum(attempts)::int AS attempts FROM letter')).toEqual([{ attempts }]);
});

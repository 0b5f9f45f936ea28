import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createDatabase } from '@floodgate/platform/testing';
import { Pool } from 'pg';
import { serveMeasurements, settings } from './program.js';

/**
 * Writes rows of an order's size into a table with only a primary key: many at a time with COPY, or each in its own transaction.
 */
const columns = 'sale_id, rid, account_id, items, amount, reserved_at';
const row = (nth: number): string[] => [
  'S000000001',
  `S000000001.${String(nth).padStart(22, '0')}`,
  `account-${nth}`,
  '[{"itemId":"S000000001-1","quantity":1}]',
  '250',
  new Date().toISOString(),
];
const { url, drop } = await createDatabase();
const connections = 8;
const pool = new Pool({ connectionString: url, max: connections });
await pool.query(
  'CREATE TABLE bare (sale_id text, rid text, account_id text, items jsonb, amount bigint, reserved_at timestamptz, PRIMARY KEY (sale_id, rid))',
);

const dir = mkdtempSync(path.join(tmpdir(), 'floodgate-copy-'));
chmodSync(dir, 0o755); // The server reads the file as another user.
const file = path.join(dir, 'rows');
const { batchSize } = settings;
let next = 0;

async function copy(): Promise<number> {
  writeFileSync(file, Array.from({ length: batchSize }, () => `${row(next++).join('\t')}\n`).join(''));
  return (await pool.query(`COPY bare (${columns}) FROM '${file}'`)).rowCount!;
}

async function insert(): Promise<number> {
  return (
    await pool.query({
      name: 'insert',
      text: `INSERT INTO bare (${columns}) VALUES ($1, $2, $3, $4, $5, $6)`,
      values: row(next++),
    })
  ).rowCount!;
}

await (batchSize > 1 ? serveMeasurements(1, copy, end) : serveMeasurements(connections, insert, end));

async function end(): Promise<void> {
  await pool.end();
  await drop();
  rmSync(dir, { recursive: true, force: true });
}

import { DatabaseSync } from 'node:sqlite';
import { config } from './config.js';

/** Several servers can share the file, because every change is a single conditional statement. */
export const database = new DatabaseSync(config.DATABASE_FILE, { timeout: 10_000 });

database.exec(`
  PRAGMA journal_mode = WAL;
  CREATE TABLE IF NOT EXISTS sessions (id TEXT PRIMARY KEY, customer TEXT NOT NULL);
  CREATE TABLE IF NOT EXISTS orders (
    number TEXT PRIMARY KEY, customer TEXT NOT NULL, ip TEXT NOT NULL, saleId TEXT NOT NULL, sku TEXT NOT NULL,
    quantity INTEGER NOT NULL, state TEXT NOT NULL, reason TEXT, price INTEGER, currency TEXT, changedAtMs INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS refunds (
    number TEXT NOT NULL REFERENCES orders, id TEXT NOT NULL, quantity INTEGER NOT NULL, amount INTEGER NOT NULL,
    isReported INTEGER NOT NULL DEFAULT 0, changedAtMs INTEGER NOT NULL, PRIMARY KEY (number, id));
  CREATE INDEX IF NOT EXISTS orders_by_customer ON orders (customer);
  CREATE INDEX IF NOT EXISTS orders_by_state ON orders (state);
  CREATE VIEW IF NOT EXISTS orders_with_refunds AS SELECT *, rowid AS position,
    (SELECT total(amount) FROM refunds WHERE number = orders.number) AS refundedAmount,
    (SELECT total(quantity) FROM refunds WHERE number = orders.number) AS refundedQuantity
    FROM orders;
`);

import { Injectable } from '@nestjs/common';
import { database } from './database.js';

/** In `placing`, `confirming` and `cancelling`, the order owes Floodgate a call. */
export type State =
  | 'placing'
  | 'refused'
  | 'reserved'
  | 'confirming'
  | 'sold'
  | 'not-sold'
  | 'cancelling'
  | 'cancelled';

type Cart = { number: string; customer: string; ip: string; saleId: string; sku: string; quantity: number };
/** Floodgate's answer: why it refused, or the price of one unit in cents. */
type Outcome = { reason: string; price: number; currency: string };
export type Order = Cart & Outcome & { state: State; refundedAmount: number; refundedQuantity: number };
export type Refund = { id: string; quantity: number; amount: number };

@Injectable()
export class OrderStore {
  /** Does nothing if the number is taken. */
  add({ number, customer, ip, saleId, sku, quantity }: Cart): void {
    const sql = `INSERT INTO orders (number, customer, ip, saleId, sku, quantity, state, changedAtMs)
      VALUES (?, ?, ?, ?, ?, ?, 'placing', ?) ON CONFLICT DO NOTHING`;
    database.prepare(sql).run(number, customer, ip, saleId, sku, quantity, Date.now());
  }

  /** Does nothing unless the order is in a `from` state, which makes repeated and late calls harmless. */
  move(number: string, from: State[], to: State, { reason, price, currency }: Partial<Outcome> = {}): void {
    const sql = `UPDATE orders SET state = ?, reason = ?, price = coalesce(?, price), currency = coalesce(?, currency),
      changedAtMs = ? WHERE number = ? AND state IN (SELECT value FROM json_each(?))`;
    const outcome = [reason ?? null, price ?? null, currency ?? null];
    database.prepare(sql).run(to, ...outcome, Date.now(), number, JSON.stringify(from));
  }

  /**
   * Stores each refund once, and never more than was paid. A real shop would also send it to its payment provider.
   * @returns false if too little is left
   */
  refund(number: string, { id, quantity, amount }: Refund): boolean {
    const sql = `INSERT INTO refunds (number, id, quantity, amount, changedAtMs) SELECT number, ?, ?, ?, ?
      FROM orders_with_refunds WHERE number = ? AND refundedAmount + ? <= price * quantity ON CONFLICT DO NOTHING`;
    database.prepare(sql).run(id, quantity, amount, Date.now(), number, amount);
    return database.prepare('SELECT 1 FROM refunds WHERE number = ? AND id = ?').get(number, id) !== undefined;
  }

  markReported(number: string, refundId: string): void {
    database.prepare('UPDATE refunds SET isReported = 1 WHERE number = ? AND id = ?').run(number, refundId);
  }

  find(number: string): Order | undefined {
    return database.prepare('SELECT * FROM orders_with_refunds WHERE number = ?').get(number) as Order | undefined;
  }

  of(customer: string): Order[] {
    const sql = 'SELECT * FROM orders_with_refunds WHERE customer = ? ORDER BY position DESC';
    return database.prepare(sql).all(customer) as Order[];
  }

  unreportedRefunds(number: string): Refund[] {
    return database.prepare('SELECT * FROM refunds WHERE number = ? AND NOT isReported').all(number) as Refund[];
  }

  /** The numbers of the orders that have owed Floodgate a call since before this time. */
  owingSince(ms: number): string[] {
    const sql = `SELECT number FROM orders WHERE state IN ('placing', 'confirming', 'cancelling') AND changedAtMs < :ms
      UNION SELECT number FROM refunds WHERE NOT isReported AND changedAtMs < :ms`;
    const rows = database.prepare(sql).all({ ms });
    return rows.map(({ number }) => number as string);
  }
}

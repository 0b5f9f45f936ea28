import type { Transaction } from '@floodgate/platform';

const read = <Row>(tx: Transaction, column: string): Promise<Row[]> => tx.query<Row>(`SELECT ${column} FROM refund`);

/** Never called. sql.int-spec.ts expects each comment as the finding for the line below it. */
export async function mistakes(tx: Transaction, isHeld: boolean, input: string): Promise<void> {
  // column "soldd" does not exist
  await tx.query({ name: 'branch', text: `SELECT ${isHeld ? 'held' : 'soldd'} FROM lane_item` });
  // "total" is numeric, but is typed as number
  await tx.query<{ total: number }>('SELECT sum(amount) AS total FROM payment');
  // the result has no column "saleId"; the row type has no "saleid"
  await tx.query<{ saleId: string }>('SELECT sale_id AS saleId FROM orders');
  // "amount" is int8, but is typed as string
  await read<{ amount: string }>(tx, 'amount');
  // the statement has 2 parameters, but gets 1
  await tx.query('SELECT FROM orders WHERE sale_id = $1 AND rid = $2', [input]);
  // $1 is int4, but gets string
  await tx.query({ text: 'SELECT FROM lane WHERE lane = $1', values: [input] });
  // cannot resolve the SQL: a parameter has no direct caller, or a loop has no element
  await tx.query(`SELECT ${input} FROM orders`);
}

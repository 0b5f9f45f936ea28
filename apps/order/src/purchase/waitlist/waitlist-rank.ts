import { personKeyInSale, type PersonRule, type RequestOf } from '@floodgate/contracts';
import { bindPerson, type Database } from '@floodgate/platform';
import { ordersOfPersonSql } from '../order/orders-of-person-sql.js';

/** Where a new entry goes on the waitlist. */
export interface Rank {
  lineNumber: number;
  /** The entry gets a higher `lineNumber` if it would otherwise pass one that waits. */
  isBehindAll: boolean;
}

/** Without a line, the order of arrival decides. If the sale gets a line later, its numbers follow these entries. */
export const byArrival: Rank = { lineNumber: 0, isBehindAll: true };
/** Also the default of the column, for entries that an earlier release adds. */
const withoutNumber: Rank = { lineNumber: 2_147_483_647, isBehindAll: false };

/**
 * A place is used once, so a person who has had an order in the sale goes to the end of the line. The line itself cannot decide that: it
 * does not see the orders of the waitlist, and an old entry token keeps its number.
 */
export async function rankOf(
  database: Database,
  saleId: string,
  { accountId, line }: Pick<RequestOf<'make-wish'>, 'accountId' | 'line'>,
): Promise<Rank> {
  if (line === null) return byArrival;
  if (line === undefined) return withoutNumber;
  const orders = await database.query<{ accountId: string; personRule: PersonRule }>(
    ...bindPerson(ordersWithUnitsSql, { accountId, saleId }),
  );
  const isUsed = orders.some((order) => personKeyInSale(order, order.accountId) === personKeyInSale(order, accountId));
  return isUsed ? { lineNumber: line.last + 1, isBehindAll: true } : { lineNumber: line.number, isBehindAll: false };
}

const columns = `account_id AS "accountId", (SELECT person_rule FROM sale WHERE sale_id = o.sale_id) AS "personRule"`;
/** An order without a deadline was refused, unless its buyer cancelled the reservation before Postgres had it. */
const ordersWithUnitsSql = `${ordersOfPersonSql(columns)} AND o.sale_id = :saleId
  AND (o.state <> 'CLOSED' OR o.pay_by IS NOT NULL OR o.reason = 'cancelled-by-buyer')`;

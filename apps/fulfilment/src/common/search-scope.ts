/** The orders among which a search looks. Each lookup applies it before its limit, so that other orders cannot displace these. */
export interface SearchScope {
  /** Null: all merchants. */
  merchantId: string | null;
  /** Null: all sales. */
  saleId: string | null;
}

/** The most orders that one lookup returns. More would take too long, and staff could not look at them all. */
export const foundMax = 1_000;

/** The parameters $1 and $2 of {@link inScopeSql}. */
export const scopeValues = ({ merchantId, saleId }: SearchScope): (string | null)[] => [merchantId, saleId];

/**
 * A condition for the id of an order. It goes by the order's sale, because orders that wait for their pickup are not in the list. A sale
 * that has opened seconds ago may be unknown here. Its orders pass, and the list decides about them.
 * @param rid an SQL expression
 */
export const inScopeSql = (rid: string): string =>
  `($2::text IS NULL OR split_part(${rid}, '.', 1) = $2) AND ($1::text IS NULL OR NOT EXISTS (
     SELECT FROM sold_sale s JOIN merchant m USING (merchant_no) WHERE s.sale_id = split_part(${rid}, '.', 1)
       AND m.merchant_id <> $1))`;

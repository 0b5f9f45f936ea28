/** The token in a winner's email is this prefix, then `ORDER.ISSUED.SIGNATURE`. */
export const orderLinkPrefix = 'fgo_';

export interface OrderLinkClaims {
  rid: string;
  issuedMs: number;
}

const form = new RegExp(`^${orderLinkPrefix}([A-Za-z0-9]{1,16}\\.[\\w-]{22})\\.([1-9]\\d{12})\\.[0-9a-f]{32}$`);

/** What a token claims, or null if it's malformed. Only the order service can verify it. */
export function claimsOfOrderLink(token: string): OrderLinkClaims | null {
  const [, rid, issuedMs] = form.exec(token) ?? [];
  return rid === undefined ? null : { rid, issuedMs: Number(issuedMs) };
}

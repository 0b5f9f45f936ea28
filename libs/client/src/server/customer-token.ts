import { SignJWT } from 'jose';

/** The JSON that `<floodgate-sale>` expects from its `token-url`. */
export interface CustomerToken {
  token: string;
  expiresInSeconds: number;
}

/**
 * Logs one of your customers in to Floodgate.
 * @param secret your shop's login secret
 * @param customer pass `email` only if you have verified it, because Floodgate emails winners there
 */
export async function signCustomerToken(
  secret: string,
  customer: { id: string; email?: string | undefined },
  expiresInSeconds = 600,
): Promise<CustomerToken> {
  if (!secret || !customer.id) throw new TypeError("signCustomerToken needs a login secret and the customer's id");
  const token = await new SignJWT({ sub: customer.id, email: customer.email })
    .setProtectedHeader({ alg: 'HS256' })
    .setIssuedAt()
    .setExpirationTime(`${expiresInSeconds}s`)
    .sign(new TextEncoder().encode(secret));
  return { token, expiresInSeconds };
}

import { signJwt } from '@floodgate/contracts/sign-jwt';

/** Longer than any scenario. */
const lifetimeSeconds = 3_600;

/**
 * A JSON web token (HS256) that the gateway accepts.
 * @param claims further claims, or another `exp`
 */
export function signToken(secret: string, accountId: string, roles: readonly string[], claims: object = {}): string {
  const payload = { sub: accountId, roles, exp: Math.floor(Date.now() / 1000) + lifetimeSeconds, ...claims };
  return signJwt(payload, secret);
}

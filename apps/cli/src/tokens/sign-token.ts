import { signJwt } from '@floodgate/contracts/sign-jwt';

/** An HS256 token with these claims, valid from now on. */
export function signToken(secret: string, claims: object, lifeSeconds: number): string {
  const iat = Math.floor(Date.now() / 1_000);
  return signJwt({ ...claims, iat, exp: iat + lifeSeconds }, secret);
}

import { createHmac } from 'node:crypto';

/** An HS256 token with these claims, valid from now on. */
export function signToken(secret: string, claims: object, lifeSeconds: number): string {
  const iat = Math.floor(Date.now() / 1_000);
  const unsigned = `${encode({ alg: 'HS256', typ: 'JWT' })}.${encode({ ...claims, iat, exp: iat + lifeSeconds })}`;
  return `${unsigned}.${createHmac('sha256', secret).update(unsigned).digest('base64url')}`;
}

const encode = (value: object): string => Buffer.from(JSON.stringify(value)).toString('base64url');

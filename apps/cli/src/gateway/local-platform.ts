import { readFileSync } from 'node:fs';
import path from 'node:path';
import { signToken } from '../tokens/sign-token.js';

/** How long the token is valid: long enough to follow a sale with `tail`. The token is not stored. */
const lifeSeconds = 86_400;
const roles = ['merchant', 'approver', 'operator', 'auditor'];

/** The connection to the platform that runs on this machine with this data folder, with a token made here; null if none runs. */
export function localPlatform(dataFolder: string | undefined): Connection | null {
  if (dataFolder === undefined) return null;
  try {
    const { gatewayUrl, jwtSecret } = JSON.parse(readFileSync(path.join(dataFolder, 'run.json'), 'utf8')) as {
      gatewayUrl: string;
      jwtSecret: string;
    };
    return localConnection(gatewayUrl, jwtSecret);
  } catch {
    return null; // The platform removes the file when it stops.
  }
}

export const localConnection = (gatewayUrl: string, jwtSecret: string): Connection => ({
  url: new URL(gatewayUrl),
  token: localToken(jwtSecret),
  tokenOf: (accountId) => localToken(jwtSecret, accountId),
});

/** An HS256 token for all staff roles. */
const localToken = (jwtSecret: string, accountId = 'local-operator'): string =>
  signToken(jwtSecret, { sub: accountId, roles }, lifeSeconds);

export interface Connection {
  readonly url: URL;
  readonly token: string;
  /** Makes a token for another account. Only a platform on this machine allows that. */
  readonly tokenOf?: (accountId: string) => string;
}

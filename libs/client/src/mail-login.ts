import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import type { Schemas } from './types.js';

/** A login whose code was sent. */
export type PendingLogin = Schemas['PendingLogin'];

/**
 * Sends a login code to a mail address, and solves a puzzle if the gateway demands one. It does not retry, because each request may send a
 * mail. To send a code again, pass the `loginId` of the first answer: then both codes work.
 */
export async function requestLoginCode(
  client: Client,
  request: Omit<Schemas['LoginCodeRequest'], 'solution'>,
): Promise<Result<PendingLogin>> {
  const send = (body: Schemas['LoginCodeRequest']): Promise<Result<PendingLogin>> =>
    client.request('/v1/login/code', { method: 'POST', body, anonymous: true });
  const first = await send(request);
  if (first.ok || first.code !== 'CHALLENGE_FAILED') return first;
  try {
    const solve = client.solve ?? (await import('./entry/puzzle.js')).solvePuzzle;
    return await send({ ...request, solution: await solve(first.puzzle) });
  } catch {
    return first; // Without https, browsers cannot solve puzzles.
  }
}

/** Returns the buyer's token. A wrong code is refused as `UNAUTHENTICATED`, with `triesLeft`. @param code as the buyer has typed it */
export const logInWithCode = (
  client: Client,
  { email, loginId }: Pick<PendingLogin, 'email' | 'loginId'>,
  code: string,
): Promise<Result<Schemas['MailLogin']>> =>
  client.request('/v1/login/token', { method: 'POST', body: { email, loginId, code }, anonymous: true });

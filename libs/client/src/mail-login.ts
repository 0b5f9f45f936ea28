import type { Client } from './client.js';
import type { Result } from './http/refusal.js';
import { retry } from './http/retry.js';
import type { ReservationItem, Schemas } from './types.js';

/** A login whose code was sent. */
export type PendingLogin = Schemas['PendingLogin'];
/** What the link in a login mail contains. */
export type LoginLink = Pick<Schemas['LoginLinkTry'], 'email' | 'secret' | 'returnUrl'>;
/** `staff`: the login to the console. Buyers have none. */
export type LoginArea = 'staff';

/**
 * Emails a login code, solving a puzzle if the gateway requires one. It retries only after `OVERLOADED`, because any
 * other request may have sent an email. During a rush, show `waitMs` and call `followLoginCode`.
 * To send a code again, pass the `loginId` of the first response: then both codes work. If `RATE_LIMITED` has `hasLink`, tell the
 * buyer to open the link in the newest mail.
 */
export async function requestLoginCode(
  client: Client,
  request: Omit<Schemas['LoginCodeRequest'], 'solution'>,
  area?: LoginArea,
): Promise<Result<PendingLogin>> {
  const send = (body: Schemas['LoginCodeRequest']): Promise<Result<PendingLogin>> => post(client, 'code', body, area);
  const first = await send(request);
  if (first.ok || first.code !== 'CHALLENGE_FAILED') return first;
  try {
    const solve = client.solve ?? (await import('./entry/puzzle.js')).solvePuzzle;
    return await send({ ...request, solution: await solve(first.puzzle) });
  } catch (error) {
    return { ...first, detail: `The puzzle was not solved: ${String(error)}` };
  }
}

/** Returns the buyer's token. A wrong code is refused as `UNAUTHENTICATED`, with `triesLeft`. @param code as the buyer has typed it */
export const logInWithCode = (
  client: Client,
  { email, loginId }: Pick<PendingLogin, 'email' | 'loginId'>,
  code: string,
  area?: LoginArea,
): Promise<Result<Schemas['MailLogin']>> => post(client, 'token', { email, loginId, code }, area);

/** Returns the buyer's token, and ends the link. Call it only after a person's click, because mail scanners open links too. */
export const logInWithLink = (
  client: Client,
  link: Schemas['LoginLinkTry'],
  area?: LoginArea,
): Promise<Result<Schemas['MailLogin']>> => post(client, 'link', link, area);

/** The end of a login link. Browsers send the part after `#` to no server, so it is in no log. */
export function loginLinkHash({ email, secret, returnUrl }: LoginLink, items: readonly ReservationItem[] = []): string {
  const address = btoa(email).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  const page = returnUrl ? `&${new URLSearchParams({ page: returnUrl }).toString()}` : '';
  return (
    [`#login=${address}.${secret}`, ...items.map(({ itemId, quantity }) => `${itemId}:${quantity}`)].join('/') + page
  );
}

/** The items that the guest had chosen. Anyone can request a link for any address, so only select them, and never order them. */
export function itemsInLoginLink(url: string): ReservationItem[] {
  const pairs = url.split('#login=')[1]?.matchAll(/\/([\w.~-]{1,64}):([1-9]\d?|100)(?!\d)/g) ?? [];
  const quantities = new Map([...pairs].map(([, itemId, quantity]) => [itemId!, Number(quantity)]));
  return [...quantities].slice(0, 20).map(([itemId, quantity]) => ({ itemId, quantity }));
}

/** Null if the URL is no login link, or a part of it is missing. */
export function parseLoginLink(url: string): LoginLink | null {
  const [, address, secret] = /#login=([\w-]{4,340})\.([\w-]{43})(?![\w-])/.exec(url) ?? [];
  if (address === undefined || secret === undefined || address.length % 4 === 1) return null;
  const email = atob(address.replaceAll('-', '+').replaceAll('_', '/'));
  const returnUrl = new URLSearchParams(url.split('#login=')[1]).get('page')?.slice(0, 2_048);
  // Pages show this text before the gateway has checked it, so it must not be a stranger's sentence.
  return /^[!-~]+$/.test(email) ? { email, secret, ...(returnUrl && { returnUrl }) } : null;
}

const post = <T>(client: Client, step: string, body: object, area?: LoginArea): Promise<Result<T>> =>
  retry(
    client,
    () => client.request<T>(`/v1/login/${area ? `${area}/` : ''}${step}`, { method: 'POST', body, anonymous: true }),
    {
      // A full queue has already used up the solution of the puzzle.
      waitFor: ({ code, reason }) => (code === 'OVERLOADED' && reason !== 'too-many-login-mails' ? undefined : null),
    },
  );

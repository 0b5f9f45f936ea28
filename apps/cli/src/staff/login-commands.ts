import {
  logInWithCode,
  logInWithLink,
  parseLoginLink,
  requestLoginCode,
  type Client,
  type PendingLogin,
} from '@floodgate/client';
import { requestOf } from '@floodgate/contracts/api';
import { command, type Command, type Session } from '../command/command.js';
import { usageFailure } from '../failure.js';
import { checkedAddress } from '../gateway/checked-input.js';
import { clientOf, failureOf } from '../gateway/public-client.js';
import { plainText } from '../output/plain-text.js';
import type { SavedLogin } from './saved-logins.js';

export const loginCommands: readonly Command[] = [
  command({
    name: 'login',
    about: 'log in with a code sent by email',
    details: [
      'Your address must be on the staff list. Enter the code from the email, or paste its link. The login lasts twelve hours and applies to all commands with the same `--url` or `FLOODGATE_URL`, unless you provide a token. It is saved in `~/.config/floodgate/logins.json` (under `$XDG_CONFIG_HOME` if set), which only you can read.',
    ],
    withoutToken: true,
    parameters: [{ name: 'address', about: 'your email address' }],
    async run({ args: [address], session, stop }) {
      const email = checkedAddress(address);
      const { url, logins } = session;
      const client = clientOf(session, stop);
      // The file is written first, so that no code is used up for a login that cannot be saved.
      logins.save(url, logins.find(url));
      const pending = await requestCode(client, email);
      const { token, accountId, expiresAt } = await enterCode(client, session, email, pending);
      logins.save(url, { token, accountId, expiresAt });
      const line = `${accountId} is logged in at ${url.href} until ${expiresAt}`;
      return { value: { accountId, expiresAt }, lines: [plainText(line)] };
    },
  }),
  command({
    name: 'logout',
    about: 'log out of the session saved by `floodgate login`',
    withoutToken: true,
    options: [{ flags: '--everywhere', about: 'also log out of all your other staff sessions, including browsers' }],
    async run({ options: { everywhere = false }, session, stop }) {
      const { url, logins } = session;
      const login = logins.find(url);
      // The gateway ignores an expired token, so the other logins would go on.
      if (!login || (everywhere && Date.parse(login.expiresAt) <= Date.now()))
        throw usageFailure(`you are not logged in at ${url.href}`);
      const { method, url: path } = requestOf('logOutStaff', {});
      const body = { token: login.token, everywhere };
      const ended = await clientOf(session, stop).request(path, { method, body, anonymous: true });
      if (!ended.ok) throw failureOf(ended);
      logins.save(url, null);
      const line = `${login.accountId} is logged out${everywhere ? ' everywhere' : ''}`;
      return { value: { accountId: login.accountId }, lines: [plainText(line)] };
    },
  }),
];

/** @returns null if the mailbox gets no further code now, but its newest mail has a link */
async function requestCode(client: Client, email: string): Promise<PendingLogin | null> {
  const pending = await requestLoginCode(client, { email }, 'staff');
  if (pending.ok) return pending.value;
  if (pending.code === 'RATE_LIMITED' && pending.hasLink) return null;
  throw failureOf(pending);
}

/** Asks again after a typing error, while the code has tries left. */
async function enterCode(
  client: Client,
  { prompt }: Session,
  email: string,
  pending: PendingLogin | null,
): Promise<SavedLogin> {
  let question = pending
    ? `Enter the code or link sent to ${email}: `
    : `Too many codes requested for ${email}. Paste the link from the latest email: `;
  for (;;) {
    const typed = await prompt(question);
    if (typed === null) throw usageFailure('no code was entered');
    const link = parseLoginLink(typed);
    // Somebody else's link would log in to that person's account.
    if (link && link.email !== email) throw usageFailure(`this link is not for ${email}`);
    const loginId = pending ? { loginId: pending.loginId } : {};
    const login = link
      ? await logInWithLink(client, { ...link, ...loginId }, 'staff')
      : pending && (await logInWithCode(client, pending, typed, 'staff'));
    if (login?.ok) return login.value;
    if (!login || login.code === 'INVALID_REQUEST') question = 'That code or link is incomplete. Try again: ';
    else if (login.code === 'UNAUTHENTICATED' && login.triesLeft) question = 'Incorrect code. Try again: ';
    else throw failureOf(login);
  }
}

import type { AuditEntry } from './audit-entry.js';

type Json = Record<string, unknown>;

/** Actions whose subject is an account. */
const onAccounts: ReadonlySet<string> = new Set([
  'block',
  'unblock',
  'end-logins',
  'export-person',
  'erase-person',
  'save-staff-member',
  'remove-staff-member',
  'end-staff-logins',
  'allow-self-publishing',
  'forbid-self-publishing',
]);
/** Fields of `before` and `after` that contain an account. */
const accountMembers: ReadonlySet<string> = new Set([
  'accountId',
  'actor',
  'merchantId',
  'submittedBy',
  'approvedBy',
  'editedBy',
  'proposedBy',
]);
/** Paths of refused requests with an account, which may contain slashes. */
const accountPath =
  /^\/v1\/admin\/(?:block-list|persons|self-publishers|staff)\/(.+?)(?:\/story|\/logins(?:\/end)?|\/unpaid-reservations\/reset)?$/;
const idCharacters = String.raw`[\w.~-]`;

/** All accounts that an entry names, in any of its fields. */
export function accountsIn({ accountId, action, subject, before, after }: AuditEntry): string[] {
  const found = new Set([accountId]);
  if (onAccounts.has(action)) found.add(subject);
  for (const state of [before, after]) {
    for (const [member, value] of Object.entries(state ?? {}))
      if (accountMembers.has(member) && typeof value === 'string') found.add(value);
    const inPath = accountPath.exec(textOf(state?.['path']))?.[1];
    if (inPath !== undefined) found.add(inPath);
  }
  return [...found].filter((account) => account !== '');
}

/**
 * Replaces accounts by pseudonyms, or the reverse, in all texts of an entry, even inside a sentence. A match that is only a part of a
 * longer id is not replaced.
 */
export function renamed<T extends AuditEntry>(entry: T, names: ReadonlyMap<string, string>): T {
  if (names.size === 0) return entry;
  // The longest name comes first, because one id may be the beginning of another.
  const any = [...names.keys()]
    .sort((a, b) => b.length - a.length)
    .map((name) => RegExp.escape(name))
    .join('|');
  const pattern = new RegExp(`(?<!${idCharacters})(?:${any})(?!${idCharacters})`, 'g');
  const rename = (value: unknown): unknown => {
    if (typeof value === 'string') return value.replace(pattern, (name) => names.get(name) ?? name);
    if (Array.isArray(value)) return value.map(rename);
    if (value !== null && typeof value === 'object')
      return Object.fromEntries(Object.entries(value).map(([member, inner]) => [member, rename(inner)]));
    return value;
  };
  const { accountId, subject, reason, before, after } = entry;
  return {
    ...entry,
    accountId: rename(accountId) as string,
    subject: rename(subject) as string,
    reason: rename(reason) as string | null,
    before: rename(before) as Json | null,
    after: rename(after) as Json | null,
  };
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

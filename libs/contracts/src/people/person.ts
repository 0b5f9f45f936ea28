/*
 * The key of a person, for all rules that count, choose or look up people. An account stays exactly what its token says, and only that
 * account sees its orders: never use a key to decide what a buyer may read or change.
 *
 * Postgres and Redis need the key where no service takes part. So this file has it as SQL too, and person-key.lua of seckill as Lua. A
 * property test compares all of them.
 */

/**
 * How a sale counts people. It never changes, because the sale's lanes, counters and audience are stored under its keys.
 *
 * - `mailbox`: by {@link personKey}.
 * - `letter-case`: by {@link letterCaseKey}, in sales that an earlier release has approved or has given an audience.
 */
export const personRules = ['mailbox', 'letter-case'] as const;
export type PersonRule = (typeof personRules)[number];

/** A sale, or a message about it. Messages of earlier releases have no rule, and mean `letter-case`. */
export interface CountingSale {
  personRule?: PersonRule | undefined;
}

/*
 * The parts of a mail address as `parseMailAddress` returns it, in the syntax that JavaScript and Postgres share. A name that starts with
 * `+` or contains `|` is the id of a carrier or of an identity provider, in which a `+` starts a phone number and no tag.
 */
const nameSigns = "a-z0-9_#$&'*/=?^`{}~-";
const namePattern = `[${nameSigns}][.${nameSigns}]*`;
const tagPattern = `(?:[+][.+|${nameSigns}]*)?`;
const domainPattern = '[a-z0-9.-]+[.][a-z][a-z0-9-]*';
const mailAddress = new RegExp(`^(${namePattern})${tagPattern}@(${domainPattern})$`, 'i');

/** Gmail delivers both domains to one mailbox, and ignores the dots in its name. */
const gmail = 'gmail.com';
const googlemail = 'googlemail.com';

/** What all spellings of a mail address have in common. */
export interface Mailbox {
  /** In small letters, without the tag, and without dots that do not matter. */
  name: string;
  domain: string;
  ignoresDots: boolean;
}

/** Null if the account is no mail address. */
export function parseMailbox(accountId: string): Mailbox | null {
  // Most other ids have no `@`, and each attempt to buy comes through here.
  const parts = accountId.includes('@') ? mailAddress.exec(accountId) : null;
  if (!parts) return null;
  const name = parts[1]!.toLowerCase();
  const domain = parts[2]!.toLowerCase();
  if (domain !== gmail && domain !== googlemail) return { name, domain, ignoresDots: false };
  return { name: name.replaceAll('.', ''), domain: gmail, ignoresDots: true };
}

/**
 * The key of the person behind an account: `Ann.Lee+shoes@googlemail.com` is `annlee@gmail.com`. An id that is no mail address, such as
 * `auth0|5f7C` or `sip:+4915110000001@ims.example`, is its own key.
 */
export function personKey(accountId: string): string {
  const mailbox = parseMailbox(accountId);
  return mailbox ? `${mailbox.name}@${mailbox.domain}` : accountId;
}

/** The key under which a sale counts the person. */
export const personKeyInSale = ({ personRule }: CountingSale, accountId: string): string =>
  personRule === 'mailbox' ? personKey(accountId) : letterCaseKey(accountId);

/** The key of earlier releases: an account with an `@` after its first character in small letters, every other one unchanged. */
export const letterCaseKey = (accountId: string): string =>
  accountId.includes('@', 1) ? accountId.toLowerCase() : accountId;

/**
 * A regular expression for Postgres that matches each spelling of a mail address, if letter case is ignored. It has no anchors, so it can
 * also search texts. Null if the account is no mail address.
 */
export function spellingsPattern(accountId: string): string | null {
  const mailbox = parseMailbox(accountId);
  if (!mailbox) return null;
  const { name, domain, ignoresDots } = mailbox;
  if (!ignoresDots) return `${literalPattern(name)}${tagPattern}@${literalPattern(domain)}`;
  const dotted = Array.from(name, (sign) => `${literalPattern(sign)}[.]*`).join('');
  return `${dotted}${tagPattern}@(?:${literalPattern(gmail)}|${literalPattern(googlemail)})`;
}

/** A regular expression that matches exactly this ASCII text. */
export const literalPattern = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);

/**
 * {@link personKey} as SQL.
 * @param account an SQL expression
 */
export function personKeySql(account: string): string {
  const small = `lower(${account} COLLATE "C")`;
  const name = `split_part(split_part(${small}, '@', 1), '+', 1)`;
  const domain = `split_part(${small}, '@', 2)`;
  const pattern = `^${namePattern}${tagPattern}@${domainPattern}$`.replaceAll("'", "''");
  return `(CASE WHEN ${small} !~ '${pattern}' THEN ${account} COLLATE "C"
    WHEN ${domain} IN ('${gmail}', '${googlemail}') THEN replace(${name}, '.', '') || '@${gmail}'
    ELSE ${name} || '@' || ${domain} END)`;
}

/**
 * {@link personKeyInSale} as SQL.
 * @param rule an SQL expression for the sale's rule
 */
export const personKeyInSaleSql = (rule: string, account: string): string =>
  `(CASE WHEN ${rule} = 'mailbox' THEN ${personKeySql(account)} ELSE ${letterCaseKeySql(account)} END)`;

/** {@link letterCaseKey} as SQL. Released migrations and their indexes contain this text, so it must not change. */
export const letterCaseKeySql = (account: string): string =>
  `(CASE WHEN ${account} LIKE '_%@%' THEN lower(${account} COLLATE "C") ELSE ${account} END)`;

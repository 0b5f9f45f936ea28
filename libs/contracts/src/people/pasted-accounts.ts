/*
 * Reads the accounts that staff paste from email clients and spreadsheets. An account ID may be any printable ASCII text, so only what is
 * clearly an address line is taken apart. General parsers fail on lines that people paste: nodemailer's silently loses Ann in
 * `Ann Lee; Bo Wu <bo@b.example>`, and `email-addresses` refuses Outlook's `Lee, Ann <ann@a.example>`, links and a spreadsheet's rows.
 */
import { normalized } from '../normalized.js';
import { anyMailAddress, asciiAccountOf, parseMailAddress } from './mail-address.js';

/** Marks an ID that would otherwise be read as an address line or a list. */
const exactMark = 'exact:';

/** As `accountSchema`, for pages that don't load zod. */
export const isAccountId = (text: string): boolean => /^[ -~]{1,255}$/.test(text);
/** The API would take `@a.example` for one account's ID, and match none of the domain's people. */
export const isWholeDomain = (text: string): boolean => /^\*?@[^\s:.]+\.[^\s:]+$/.test(text);
/** No address has these, and taken for an ID, `ann@@a.example` or `ann@a..example` would match nobody. */
const mistypedAddress = /@[@.]|@$|@[\w-]+(?:\.[\w-]+)*\.\./;
/** IDs that contain an address: `CN=Ann Lee, E=ann@a.example`, `samlp|Acme Inc|ann@a.example`, `sip:ann@a.example;user=ip`. */
const structuredId = /^(?:[a-z]+=.*|[\w.-]+[|\\][^@<]*@[^@<;,]+|sips?:[^\s<]+|"[^"@]*"@[\w.-]+)$/i;
const addressLineSigns = /[\s,;<>"()[\]]|^mailto:|^'.*'$|^(?:to|cc|bcc|from):|\.$/i;
const headerLabel = /^(?:to|cc|bcc|from|an|von|收件人|抄送|发件人) ?:/i;
/**
 * Quoted or bracketed text, a separator, a word, or an unmatched quote or bracket. No library does this job: Nodemailer's
 * parser silently drops what it can't read, and email-addresses refuses lines that people really paste.
 */
const token = /(?<!\\)"(?:\\.|[^"\\])*"|<[^<>]*>|\([^()]*\)|\[[^[\]]*\]|[;,\t\n]|[^\s;,"<>()[\]]+|\S/g;

/**
 * The accounts in one API value or one cell. `"Lee, Ann" <ann@a.example>; bo@b.example` has two, and `auth0|5f7c` is its own.
 * @returns null for a mistyped address, for an address line that can't be read completely, and for what could be one ID or several. Other invalid IDs are returned, for the caller to refuse.
 */
export function accountsInValue(value: string): string[] | null {
  if (value.startsWith(exactMark) && !meansItself(value.slice(exactMark.length)))
    return [value.slice(exactMark.length)];
  const text = plainText(value);
  if (mayListIds(text)) return null;
  if (!hasAddress(text) || structuredId.test(text)) return [asciiAccountOf(value)];
  if (!addressLineSigns.test(text)) return mistypedAddress.test(text) ? null : [asciiAccountOf(value.trim())];
  // `tenant;ann@a.example` and `ann lee@a.example` are more likely IDs than lists, and must not be taken for another person.
  if (/^[^\s@<("[:;,]+[;, ][^\s@<>"();,]+@[\w.-]+$/.test(text) && !headerLabel.test(text)) return [value];
  // Without an address in it, nobody can be missed, and an ID may contain any punctuation.
  return readAddressLine(text) ?? (/@[\w-]+\.\w/.test(text) || !isAccountId(value) ? null : [value]);
}

/** The value that {@link accountsInValue} reads as exactly this ID. For IDs that come from the platform. */
export const exactAccount = (accountId: string): string => (meansItself(accountId) ? accountId : exactMark + accountId);

/**
 * The accounts in one line of a text box or a command's option, as values for the API. Unlike a value, a line can also list plain IDs.
 * @returns null unless all of it is understood
 */
export function accountsInLine(line: string): string[] | null {
  const trimmed = line.trim();
  if (trimmed.startsWith(exactMark)) {
    const accountId = trimmed.slice(exactMark.length);
    return isAccountId(accountId) ? [exactAccount(accountId)] : null;
  }
  const text = plainText(trimmed);
  const accounts = !hasAddress(text) ? readIds(text) : structuredId.test(text) ? [text] : readAddressLine(text);
  return accounts?.every((account) => isAccountId(account) && !isWholeDomain(account)) ? accounts : null;
}

/** The line that {@link accountsInLine} reads as exactly this ID. */
export function lineOfAccount(accountId: string): string {
  const read = accountsInLine(accountId);
  return read?.length === 1 && read[0] === accountId && meansItself(accountId) ? accountId : exactMark + accountId;
}

function meansItself(text: string): boolean {
  if (!isAccountId(text)) return true;
  const read = accountsInValue(text);
  return read?.length === 1 && read[0] === text;
}

const hasAddress = (text: string): boolean => text.includes('@') || /mailto:/i.test(text);

/** Without full-width forms, invisible marks, HTML escapes, and the links that Outlook and Markdown put after an address. */
const plainText = (text: string): string =>
  /^[\w@.+|-]*$/.test(text)
    ? text
    : normalized(text, 'NFKC')
        .replaceAll(/\p{Cf}/gu, '')
        .replaceAll('、', ',')
        .replaceAll(/[“”„]/g, '"')
        .replaceAll('&lt;', '<')
        .replaceAll('&gt;', '>')
        .replaceAll('&quot;', '"')
        .replaceAll(/(@[\w.-]+) ?<mailto:[^<>]*>/gi, '$1')
        .trim();

/** Whether text such as `1001; 1002` looks like a list of plain IDs. Taken for one ID, it would match nobody. */
function mayListIds(text: string): boolean {
  if (!/^[\w|.:+#\s,;-]+$/.test(text) || !/[\s,;]/.test(text)) return false;
  const words = text.split(/[\s,;]+/).filter(Boolean);
  const isName = words.some((word) => /^[A-Z][a-z]+$/.test(word));
  if (/;\s|[\t\n]/.test(text) || (/,\s/.test(text) && !isName)) return true;
  return (
    words.every((word) => /\d/.test(word)) &&
    (/[,;]/.test(text) || readIds(text)?.length !== 1 || /^[\d ]+$/.test(text))
  );
}

/** A line without addresses. Words without digits are usually names, which is all that Outlook copies for some recipients. */
function readIds(line: string): string[] | null {
  const words = line.split(/[\s,;]+/).filter(Boolean);
  if (words.length < 2 || words.every((word) => /^(?=.*\d)[\w|.:+#-]{3,}$/.test(word))) return words;
  return /[\d|=\\]/.test(line) && !/[;,]\s|\t/.test(line.replace(/^[a-z]+=.*/i, '')) ? [line] : null;
}

/** What stands between two separators. */
interface Part {
  tokens: string[];
  /** The separator after it. */
  end: string;
}

function readAddressLine(line: string): string[] | null {
  const parts = partsOf(line.replace(headerLabel, ''));
  const hasSemicolons = parts.some(({ end }) => end === ';');
  const accounts: string[] = [];
  for (const [at, part] of parts.entries()) {
    if (isNameOfNext(part, parts[at + 1], hasSemicolons)) continue;
    const found = part.tokens.some(hasAddress) ? addressesIn(part.tokens) : idIn(part.tokens);
    if (found === null) return null;
    for (const account of found) accounts.push(account);
  }
  return accounts.length > 0 ? [...new Set(accounts)] : null;
}

function partsOf(line: string): Part[] {
  const parts: Part[] = [{ tokens: [], end: '' }];
  for (const text of line.match(token) ?? []) {
    if (/^[;,\t\n]$/.test(text)) {
      parts.at(-1)!.end = text;
      parts.push({ tokens: [], end: '' });
    } else parts.at(-1)!.tokens.push(text);
  }
  return parts.filter(({ tokens }) => tokens.length > 0);
}

/** The cells before the address in a spreadsheet's row, or the surname in Outlook's unquoted `Lee, Ann <ann@a.example>`. */
function isNameOfNext({ tokens, end }: Part, next: Part | undefined, hasSemicolons: boolean): boolean {
  if (!next || tokens.some(hasAddress) || idIn(tokens)) return false;
  if (end === '\t') return true;
  const givenNames = next.tokens.findIndex((text) => /^[<[(]/.test(text) && hasAddress(text));
  // In `Ann Lee, Bo Wu <bo@b.example>`, Ann's address is missing.
  return end === ',' && givenNames > 0 && (hasSemicolons || tokens.length === 1 || givenNames === 1);
}

/** An ID among addresses. Without a digit, a capitalized or non-ASCII word is the name of someone whose address is missing. */
const idIn = ([word = '', ...more]: readonly string[]): string[] | null =>
  more.length === 0 && /^[\w|.:+#-]+$/.test(word) && /^[a-z]|[\d|]/.test(word) ? [word] : null;

/** Words are a name only before a bracketed address. Beside a bare one, they could be part of it. */
function addressesIn(tokens: readonly string[]): string[] | null {
  const found: (string[] | null)[] = [];
  let hasLooseWords = false;
  for (const [at, text] of tokens.entries()) {
    const isEnclosed = /^["<([]/.test(text);
    const isDisplayed = tokens[at + 1]?.startsWith('<') && hasAddress(tokens[at + 1]!);
    if (/^["<>()[\]]$/.test(text)) return null;
    if (isDisplayed || text === '@') continue;
    if (text.startsWith('<'))
      found.push(
        addressOf(
          text
            .slice(1, -1)
            .trim()
            .replace(/^smtp:/i, ''),
        ),
      );
    else if (hasAddress(text)) found.push(isEnclosed ? readAddressLine(text.slice(1, -1)) : bareAccountOf(text));
    if (isEnclosed && hasAddress(text)) hasLooseWords = false;
    else if (!isEnclosed && !hasAddress(text)) hasLooseWords = !text.endsWith(':');
  }
  return hasLooseWords || found.length === 0 || found.includes(null) ? null : (found as string[][]).flat();
}

function bareAccountOf(word: string): string[] | null {
  const text = word.replace(/^'(.*)'$/, '$1').replace(/(?<!\.)\.$/, '');
  const isId = isAccountId(text) && !/^mailto:|\.$/i.test(text) && !mistypedAddress.test(text);
  return isId ? [text] : addressOf(text);
}

function addressOf(text: string): string[] | null {
  const link = /^mailto:([^?]*)(\?.*)?$/i.exec(text);
  // A link's further recipients would be lost.
  if (/[?&](?:to|cc|bcc)=/i.test(link?.[2] ?? '')) return null;
  const written = link?.[1]!.replaceAll(/%([2-7][\da-f])/gi, (_, hex: string) =>
    String.fromCodePoint(parseInt(hex, 16)),
  );
  const address = parseMailAddress(written ?? text, anyMailAddress);
  return address !== null && isAccountId(address) ? [address] : null;
}

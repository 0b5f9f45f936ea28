import { findingsOf, type Finding } from '@floodgate/contracts';

/** Returns the TXT records of a name that match. @throws if DNS gives no response */
export type ReadRecords = (name: string, kind: RegExp) => Promise<string[]>;

const { ok, warning, failed } = findingsOf('spf');
const version = /^v=spf1(?: |$)/i;
/** RFC 7208, 4.6.4: a receiver gives up after this many terms that need DNS. */
const lookupsMax = 10;

/**
 * RFC 7208. Which servers send the mails is known only to the mail provider, so no address is compared with the record.
 * @param isReturnPath false: it is the sender's domain, which needs no record if the provider replaces the Return-Path
 */
export async function examineSpf(domain: string, isReturnPath: boolean, read: ReadRecords): Promise<Finding> {
  const example = `a TXT record at ${domain} with the value from your email provider, such as "v=spf1 include:PROVIDER ~all".`;
  const allowsNone = (text: string): Finding =>
    isReturnPath
      ? failed(text, `Set ${example}`)
      : warning(
          `${text} This only works if your provider replaces the Return-Path, as Postmark and Amazon SES do.`,
          `Check a test email's Return-Path and pass its domain as --return-path. If it is the same domain, set ${example}`,
        );
  const [record, ...more] = await read(domain, version);
  if (record === undefined) return allowsNone(`${domain} has no SPF record.`);
  if (more.length > 0)
    return failed(`${domain} has several SPF records, so none of them is valid.`, 'Merge them into one.');
  const terms = termsOf(record);
  if (terms.some((term) => term === 'all' || term === '+all'))
    return failed(
      `The SPF record for ${domain} allows any server to send its email.`,
      'End the record with ~all or -all.',
    );
  if (!terms.some((term) => /^\+?(?:include:|ip[46]:|exists:|redirect=|(?:a|mx|ptr)(?:[:/]|$))/.test(term)))
    return allowsNone(`The SPF record for ${domain} does not allow any server to send its email.`);
  const fault = await followLookups(domain, terms, read);
  return (
    fault ??
    ok(`${domain} has "${record}". Make sure it includes your email provider: neither that nor DKIM was checked.`)
  );
}

/** The terms that a receiver evaluates. With `all`, it ignores later terms and a redirect. */
function termsOf(record: string): string[] {
  const terms = record.toLowerCase().split(/ +/).slice(1);
  const end = terms.findIndex((term) => /^[-+~?]?all$/.test(term));
  return end < 0 ? terms : terms.slice(0, end + 1).filter((term) => !term.startsWith('redirect='));
}

/** Counts the lookups of a record and of all that it includes. The limit also ends a loop. Null: a receiver can follow them all. */
async function followLookups(domain: string, terms: readonly string[], read: ReadRecords): Promise<Finding | null> {
  const needsLookup = (term: string): boolean =>
    /^[-+~?]?(?:include:|exists:|redirect=|(?:a|mx|ptr)(?:[:/]|$))/.test(term);
  const lookups = terms.filter(needsLookup);
  for (const term of lookups) {
    if (lookups.length > lookupsMax)
      return failed(
        `The SPF record for ${domain} needs more than ${lookupsMax} DNS lookups, counting includes, so receiving servers will reject it.`,
        'Remove the providers that you no longer use, or send from a subdomain with its own record.',
      );
    // A name with a macro (%) depends on the mail, so it cannot be followed.
    const name = /(?:include:|redirect=)([^%]+)$/.exec(term)?.[1];
    if (name === undefined) continue;
    const records = await read(name, version);
    if (records.length !== 1)
      return failed(
        `The SPF record for ${domain} refers to ${name}, which has ${records.length} SPF records instead of one.`,
        'Correct or remove that name.',
      );
    lookups.push(...termsOf(records[0]!).filter(needsLookup));
  }
  return null;
}

import { Resolver } from 'node:dns/promises';
import { findingsOf, type Finding } from '@floodgate/contracts';
import { examineSpf, type ReadRecords } from './spf.js';

export interface MailDomainOptions {
  dnsServer: string | undefined;
  /** The domain of the Return-Path, if the operator has named it. */
  returnPath: string | undefined;
}

/** Large mailboxes refuse a sender's mails unless its domain says who may send them. */
export async function examineMailDomain(
  domain: string,
  { dnsServer, returnPath }: MailDomainOptions,
): Promise<Finding[]> {
  if (domain === 'localhost')
    return [
      findingsOf('spf').warning('Emails are sent from localhost.', 'Set MAIL_FROM to an address on your domain.'),
    ];
  const resolver = new Resolver({ timeout: 3_000, tries: 2 });
  if (dnsServer !== undefined) resolver.setServers([dnsServer]);
  const read: ReadRecords = async (name, kind) => {
    const records = await resolver.resolveTxt(name).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENODATA' || error.code === 'ENOTFOUND') return [];
      throw error;
    });
    // DNS splits a long record into parts.
    return records.map((parts) => parts.join('')).filter((record) => kind.test(record));
  };
  const pending = (check: 'spf' | 'dmarc') => (error: { code?: string; hostname?: string }) =>
    findingsOf(check).failed(
      `The DNS lookup for ${error.hostname ?? domain} failed (${error.code}).`,
      "Check the domain's name servers, or try another resolver with --dns-server.",
    );
  return Promise.all([
    examineSpf(returnPath ?? domain, returnPath !== undefined, read).catch(pending('spf')),
    examineDmarc(domain, read).catch(pending('dmarc')),
  ]);
}

/** RFC 7489. The record of a parent domain also counts for its subdomains. */
async function examineDmarc(domain: string, read: ReadRecords): Promise<Finding> {
  const { ok, failed } = findingsOf('dmarc');
  const labels = domain.split('.');
  for (let first = 0; first < Math.max(1, labels.length - 1); first++) {
    const name = `_dmarc.${labels.slice(first).join('.')}`;
    const [record, ...more] = await read(name, /^v\s*=\s*DMARC1\s*(?:;|$)/);
    if (record === undefined) continue;
    if (more.length > 0)
      return failed(`${name} has several DMARC records, so all of them are ignored.`, 'Keep only one.');
    const policy = /;\s*p\s*=\s*(none|quarantine|reject)\s*(?:;|$)/i.exec(record)?.[1];
    return policy
      ? ok(`${name} has the policy ${policy}.`)
      : failed(`The record at ${name} has no valid policy.`, 'Add p=none, p=quarantine or p=reject after v=DMARC1.');
  }
  return failed(`${domain} has no DMARC record.`, `Add a TXT record at _dmarc.${domain}, such as "v=DMARC1; p=none".`);
}

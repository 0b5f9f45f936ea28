import { domainToASCII } from 'node:url';
import { accept, looksLikePattern, personKey, refuseField, type Outcome, type Schema } from '@floodgate/contracts';
import { isSharedProvider, registrableDomainOf } from './domains.js';

/** Whom an exclusion covers: either a domain with its subdomains, or people by their sorted `personKey`. */
export interface Target {
  domain: string | null;
  accountIds: string[];
}

/** Refuses whatever could match nobody, or would match strangers. */
export function parseTarget({ domain, accountIds }: Schema<'ExclusionTarget'>): Outcome<Target> {
  if (domain !== undefined && !accountIds) return parseDomain(domain);
  if (domain !== undefined || !accountIds?.length) return refuseField('/domain', 'exclusion-target-needed');
  const trimmed = accountIds.map((accountId) => accountId.trim());
  const bad = trimmed.findIndex((accountId) => accountId === '' || looksLikePattern(accountId));
  if (bad >= 0) return refuseField(`/accountIds/${bad}`, 'account-is-pattern');
  return accept({ domain: null, accountIds: [...new Set(trimmed.map(personKey))].sort() });
}

function parseDomain(text: string): Outcome<Target> {
  // `domainToASCII` would silently drop a path.
  const domain = /[/\\?#]/.test(text) ? '' : domainToASCII(text.trim());
  if (!/^(?:[a-z0-9-]+\.)+[a-z][a-z0-9-]*$/.test(domain)) return refuseField('/domain', 'domain-invalid');
  if (isSharedProvider(domain)) return refuseField('/domain', 'domain-shared');
  return registrableDomainOf(domain) ? accept({ domain, accountIds: [] }) : refuseField('/domain', 'domain-invalid');
}

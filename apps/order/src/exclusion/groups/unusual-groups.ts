import { setImmediate } from 'node:timers/promises';
import type { Schema } from '@floodgate/contracts';
import { isSharedProvider, registrableDomainOf } from '../domains.js';
import { groupSizeMin, type Tally } from './entrants-sql.js';

type Group = Schema<'EntrantGroup'>;
type Named = Omit<Group, 'isStriking'>;

const groupsPerKindMax = 10;
/** A group's share of the entrants is the share of the units that it can expect to win. */
const striking = { entrantsMin: 10, shareMin: 0.05 };

const competing = ({ entrants, excluded }: Tally): number => entrants - excluded;

/** The domains and then the networks with the most entrants who aren't excluded. */
export async function unusualGroupsOf(tallies: readonly Tally[]): Promise<{ entrants: number; groups: Group[] }> {
  const hosts = tallies.filter(({ kind }) => kind === 'domain');
  const entrants = hosts.reduce((sum, host) => sum + host.entrants, 0);
  const allCompeting = hosts.reduce((sum, host) => sum + competing(host), 0);
  const strikingMin = Math.max(striking.entrantsMin, striking.shareMin * allCompeting);
  const domains = (await byDomain(hosts)).filter(
    (domain) => domain.entrants >= groupSizeMin && !isSharedProvider(domain.name),
  );
  // If everyone has the same network, it is most likely that of a proxy or of the shop's server.
  const networks = tallies.filter(
    (tally): tally is Named => tally.kind === 'network' && tally.name !== null && tally.entrants < entrants,
  );
  const groups = [...largest(domains), ...largest(networks)];
  return { entrants, groups: groups.map((group) => ({ ...group, isStriking: competing(group) >= strikingMin })) };
}

async function byDomain(hosts: readonly Tally[]): Promise<Named[]> {
  const domains = new Map<string, Named>();
  for (const [index, host] of hosts.entries()) {
    // A reseller can give every address its own subdomain, which must not hold up orders.
    if (index % 5_000 === 0) await setImmediate();
    const name = host.name && registrableDomainOf(host.name);
    if (!name) continue;
    const { entrants = 0, excluded = 0 } = domains.get(name) ?? {};
    domains.set(name, { kind: 'domain', name, entrants: entrants + host.entrants, excluded: excluded + host.excluded });
  }
  return [...domains.values()];
}

const largest = (groups: readonly Named[]): Named[] =>
  groups
    .toSorted((one, other) => competing(other) - competing(one) || (one.name < other.name ? -1 : 1))
    .slice(0, groupsPerKindMax);

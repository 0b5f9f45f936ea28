import { expect, it } from '@jest/globals';
import { unusualGroupsOf } from './unusual-groups.js';

it('never offers a public suffix as a group, even one that a company runs', async () => {
  const hosts = { 'smith.uk.com': 3, 'jones.uk.com': 4, 'uk.com': 9, 'a.bots.eu.org': 3, 'b.bots.eu.org': 3 };
  const { groups } = await unusualGroupsOf(
    Object.entries(hosts).map(([name, entrants]) => ({ kind: 'domain', name, entrants, excluded: 0 })),
  );
  expect(groups).toMatchObject([{ name: 'bots.eu.org', entrants: 6 }]);
});

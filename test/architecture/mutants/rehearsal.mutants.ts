import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const gatewayTest = 'apps/gateway/src/identity/callers.spec.ts';

/** Mutants of rehearsals. */
export const rehearsalMutants: readonly Mutant[] = [
  {
    name: 'virtual-buyers-everywhere',
    guard: 'the token of a virtual buyer opens nothing but its rehearsal',
    file: 'apps/gateway/src/identity/virtual-buyers.ts',
    find: '|| !forVirtualBuyers.has(id)',
    replace: '',
    test: { path: gatewayTest, name: 'gets nothing else with its token' },
  },
  {
    name: 'unsigned-virtual-buyers',
    guard: 'only the platform makes virtual buyers',
    file: 'libs/contracts/src/rehearsal.ts',
    find: 'given.length === expected.length && timingSafeEqual(given, expected)',
    replace: 'given.length > 0',
    test: { path: gatewayTest, name: 'needs a token that the platform has signed, for a rehearsal that lasts' },
  },
  {
    name: 'real-buyers-in-rehearsals',
    guard: 'real buyers cannot buy in a rehearsal',
    file: 'apps/gateway/src/entry/issue-entry-token.ts',
    find: 'isRehearsal(saleId) &&',
    replace: 'false &&',
    test: { path: gatewayTest, name: 'a real buyer finds no rehearsal' },
  },
  {
    name: 'messages-about-rehearsals',
    guard: 'nobody gets messages about a rehearsal',
    file: 'apps/notification/src/tell-buyer/tell-buyer.consumer.ts',
    find: 'all.filter(({ body }) => !isRehearsal(body.saleId))',
    replace: 'all',
    test: {
      path: 'apps/notification/src/tell-buyer/tell-buyer.consumer.int-spec.ts',
      name: 'is not made for virtual buyers',
    },
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const check = 'libs/client/src/raffle/check.ts';
const path = 'libs/client/src/raffle/check.spec.ts';
const tampered = { path, name: 'names the step that fails' };

/** What a buyer's page checks and asks in a raffle. */
export const rafflePageMutants: readonly Mutant[] = [
  {
    name: 'raffle-check-trusts-new-values',
    guard: 'the check notices a digest, round or seed that has changed',
    file: check,
    find: '!keepsCommitments(client, raffle)',
    replace: 'false',
    test: { path, name: 'notices that the browser saw another' },
  },
  {
    name: 'raffle-check-trusts-seed',
    guard: 'the check compares the seed with its hash',
    file: check,
    find: '!(await isHashOf(raffle.seedHash, raffle.seed, sha256))',
    replace: 'false',
    test: tampered,
  },
  {
    name: 'raffle-check-takes-any-round',
    guard: 'the draw must use the round that was named',
    file: check,
    find: ' || beacon.round !== round.round',
    replace: '',
    test: tampered,
  },
  {
    name: 'raffle-check-takes-known-round',
    guard: 'the round must be published after the closing',
    file: check,
    find: "raffle.closedAt ?? '', ",
    replace: '',
    test: tampered,
  },
  {
    name: 'raffle-check-trusts-signature',
    guard: 'a round counts as verified only with the signature of drand',
    file: check,
    find: '!(await isSignedByDrand(raffle.beacon, sha256, isSigned))',
    replace: 'false',
    test: { path, name: 'only if the key of drand has signed it' },
  },
  {
    name: 'raffle-check-trusts-list',
    guard: 'the check compares the list with its digest',
    file: check,
    find: "toHex(await sha256(utf8(lines.join('')))) !== raffle.digest",
    replace: 'false',
    test: tampered,
  },
  {
    name: 'raffle-check-takes-duplicates',
    guard: 'the list has each entry once',
    file: check,
    find: 'pseudonym <= last || ',
    replace: '',
    test: tampered,
  },
  {
    name: 'raffle-check-trusts-choice',
    guard: 'the list has the item that the buyer chose',
    file: check,
    find: 'list.value.itemId !== entry.itemId',
    replace: 'list.value.itemId === null',
    test: tampered,
  },
  {
    name: 'raffle-check-trusts-number',
    guard: 'the check computes the number itself',
    file: check,
    find: 'list.value.number === entry.number',
    replace: 'true',
    test: tampered,
  },
  {
    name: 'raffle-page-asks-each-second',
    guard: 'the pages of a raffle ask rarely',
    file: 'libs/client/src/session/sale-session.ts',
    find: 'this.isRaffle() ? raffleLookMs',
    replace: 'false ? raffleLookMs',
    test: { path: 'libs/client/src/session/sale-session.spec.ts', name: 'in a raffle, it asks about once a minute' },
  },
];

import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

type Row = readonly [name: string, guard: string, find: string, replace: string, test: string];

const mutantsOf = (file: string, path: string, rows: readonly Row[]): Mutant[] =>
  rows.map(([name, guard, find, replace, test]) => ({ name, guard, file, find, replace, test: { path, name: test } }));

const verifier = 'tools/verify.mjs';
const sequenceTest = 'apps/order/src/records/proof/sequence.int-spec.ts';

/** The verifier claims only what it has checked. */
export const honestDrawMutants: readonly Mutant[] = [
  ...mutantsOf(verifier, 'test/released/forged-draws.spec.ts', [
    [
      'round-before-opening-verified',
      'a round is later than the opening',
      'closing, policy.opensAt, ',
      'closing, ',
      'although the sale was armed earlier',
    ],
    [
      'round-before-ledger-verified',
      'a round is later than the first entry of the ledger',
      'armedAt ?? closing',
      'closing',
      'but not the ledger',
    ],
    [
      'closing-dated-back',
      'an open raffle keeps the end of its entries',
      "wasOpen ? ['entriesCloseAt'] : []",
      '[]',
      'finds an end of the entries',
    ],
    [
      'chain-in-capitals-verified',
      'another spelling of a chain does not escape the checks',
      '!isHash(chain)',
      'false',
      'in capitals',
    ],
    [
      'unknown-chain-verified',
      'the last line names an unknown chain',
      "unchecked.push('the signature and the time of the round');",
      '',
      'an unknown chain',
    ],
    [
      'wrong-draw-called-consistent',
      'a draw with a finding is called wrong',
      'this.isWrong = true;',
      '',
      'calls an invented signature wrong',
    ],
    [
      'entries-need-no-raffle',
      'a list of entries needs its raffle',
      '!raffle && !hasEntries && ',
      '!raffle && ',
      'refuses entries without a raffle',
    ],
    [
      'old-round-of-line-verified',
      'the last line names an old round of a waiting line',
      "judgement.unchecked.push('the time of the round');",
      '',
      'long before the opening',
    ],
    [
      'line-needs-no-list',
      'the last line names a draw without its list',
      'else if (line) ',
      'else if (false) ',
      'without its list',
    ],
    [
      'earlier-line-not-verified',
      'a waiting line keeps the draw of an earlier certificate',
      'earlier.line.key !== line?.key',
      'false',
      'an earlier certificate is gone',
    ],
  ]),
  ...mutantsOf(verifier, sequenceTest, [
    [
      'early-expiry-verified',
      'no order of a winner expires before its deadline',
      'hasExpired && !(seconds >= shortest)',
      'false',
      'is called expired',
    ],
    [
      'short-time-not-counted',
      'winners who had less than their time are counted',
      '!(seconds >= promised)',
      'false',
      'counts a winner',
    ],
    [
      'longer-time-accuses',
      'more time for later winners is no finding',
      'raffle.shortestTimeToPaySeconds ?? 0',
      'promised',
      'counts a winner',
    ],
  ]),
  ...mutantsOf(verifier, 'apps/order/src/records/waiting-line/waiting-line.int-spec.ts', [
    [
      'unchecked-signature-verified',
      'the last line names a signature that was not checked',
      "unchecked.push('the signature of the round');",
      '',
      'without our packages',
    ],
  ]),
  ...mutantsOf('apps/storefront/src/sale/raffle/result-check.tsx', 'test/browser/storefront/raffle.int-spec.ts', [
    [
      'raffle-page-ignores-terms',
      "the page gives the check the sale's terms",
      '{ entriesCloseAt, onProgress',
      '{ onProgress',
      'calls a round wrong',
    ],
  ]),
];

import type { RaffleDrawCheck, RaffleFault, RaffleGap, RaffleSteering } from '@floodgate/client';
import { pairs } from '../output/table.js';

const gaps: Record<RaffleGap, string> = {
  beacon: 'no beacon that this program knows has decided it',
  witness: 'no authority that this program trusts has stamped the list before the round',
  result: 'the public values do not show that all units went to the lowest numbers',
};

const errors: Record<RaffleFault, string> = {
  unchanged: 'the platform has answered with other values than before, or with those of another sale',
  seed: 'the seed does not match its hash',
  beacon: 'the randomness is not from the round that had to decide the draw',
  stamp: 'the time stamp is damaged, or it is about another list or other terms',
  list: 'the list is not the published one, or the counts do not fit it',
  entry: 'an entry is not in the list',
  winners: 'a winner is not in the list for that item, or is named twice',
  'passed-over': 'units went to higher numbers while lower ones waited',
  number: 'a number does not follow from the draw',
};

/** The platform's own counts of what happened after the closing. */
export const steeringRows = (counts: RaffleSteering): [string, number][] => [
  ['entries blocked', counts.blocked],
  ['entries erased', counts.erased],
  ['entries withdrawn', counts.withdrawn],
  ['winners cancelled by staff', counts.cancelled],
  ['winners with less time to pay', counts.shortTime],
];

/** The last line begins like that of tools/verify.mjs about a raffle. */
export function verdictLines({
  verdict,
  fault,
  missing,
  raffle,
  witness,
  steering,
  passedOver,
}: RaffleDrawCheck): string[] {
  const facts = pairs([
    ['entries', raffle.entries],
    ['entries closed', raffle.entriesCloseAt],
    ['list', raffle.root ?? raffle.digest],
    ['stamped', witness && `${witness.at} by ${witness.authority}`],
    ['round', raffle.beacon?.round],
    ['lower numbers without a unit', passedOver],
    ...(steering ? steeringRows(steering) : []),
  ]);
  if (fault) return [...facts, '', `the raffle is wrong: ${errors[fault]}`];
  const reasons = missing.map((gap) => gaps[gap]).join('; ');
  return [
    ...facts,
    '',
    'not shown: that each entry is another person, that only one list was stamped, or that the winners got their items',
    verdict === 'proven' ? 'the raffle is proven' : `the raffle is consistent, but not proven: ${reasons}`,
  ];
}

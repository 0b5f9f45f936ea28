import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const path = 'apps/notification/src/raffle/raffle-mail.int-spec.ts';

/** Mutants of the messages about a raffle. */
export const raffleMailMutants: readonly Mutant[] = [
  {
    name: 'raffle-mail-repeated',
    guard: 'a repeated event makes no second mail to an entrant',
    file: 'apps/notification/src/raffle/raffle-mail.queue.ts',
    find: "known.kind = 'not-drawn' AND excluded",
    replace: 'excluded',
    test: { path, name: 'gets each mail once' },
  },
  {
    name: 'raffle-mail-end-lost',
    guard: 'the end of a raffle is told also if it overtakes the first mail',
    file: 'apps/notification/src/raffle/raffle-mail.queue.ts',
    find: 'AND kind = $3',
    replace: 'AND $3::text IS NOT NULL',
    test: { path, name: 'while the first mail is being sent' },
  },
  {
    name: 'raffle-mail-after-win',
    guard: 'an entrant who has won meanwhile is not told the opposite',
    file: 'apps/notification/src/raffle/raffle.mailer.ts',
    find: 'if (!isTrue)',
    replace: 'if (false)',
    test: { path, name: 'no mail that is no longer true' },
  },
  {
    name: 'raffle-mail-after-erasure',
    guard: 'a late event leaves no row of an erased entrant',
    file: 'apps/notification/src/raffle/raffle.mailer.ts',
    find: 'this.queue.remove(result)',
    replace: "this.queue.finish(result, 'skipped')",
    test: { path, name: 'no mail that is no longer true' },
  },
  {
    name: 'raffle-mail-unpaced',
    guard: 'mails to losers leave at the pace',
    file: 'apps/notification/src/raffle/tell-entrants.consumer.ts',
    find: 'waitMsOf(loser, reminders.perSecond)',
    replace: '0',
    test: { path, name: 'are told at the pace' },
  },
  {
    name: 'raffle-digests-of-nothing',
    guard: 'the team gets no figures of a raffle that takes entries',
    file: 'apps/notification/src/digest/digest.job.ts',
    find: ' && !sale.takesEntries',
    replace: '',
    test: { path: 'apps/notification/src/digest/digest.int-spec.ts', name: 'no figures while it takes entries' },
  },
];

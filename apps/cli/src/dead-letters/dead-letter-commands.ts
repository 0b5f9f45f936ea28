import { command, type Command, type Parameter } from '../command/command.js';
import { auditReason, integer, limitOption } from '../command/options.js';
import type { Ending } from '../exit-codes.js';
import { pagedTable } from '../output/list.js';
import { pairs } from '../output/table.js';
import { followRun, groupOf, groupOptions, deadLetterOrGroup } from './dead-letter-group.js';

const letterId: Parameter = { name: 'letter-id', about: 'the dead letter, or a message that is tried again later' };
const replayDetails = [
  'A group is replayed with one letter first, then the others. It stops when one fails again (exit code 1). A replay of one letter prints `republished` when the broker has the message. The dead letter or the order then shows the result.',
  '`--dry-run` reads the message as its consumer would. A `place-order` message is really processed, in a transaction that is rolled back. It prints one of these:',
  [
    '- `would-be-processed`: it would change orders (exit code 0)',
    '- `would-be-acknowledged`: it is a duplicate, and would change nothing (0)',
    '- `would-die-again`: it would fail again, with the shown error (1)',
    '- `would-be-republished`: it can be read; the rest is unknown (3)',
    '- `already-replayed` (0) or `already-discarded` (1)',
  ].join('\n'),
  'The prediction is valid only at the time of the command.',
];
const replayId = { ...letterId, about: `${letterId.about}; "retrying" for all of these`, optional: true } as const;
const states = ['waiting', 'replayed', 'discarded', 'retrying'] as const;

export const deadLetterCommands: readonly Command[] = [
  command({
    name: 'dead-letters list',
    about: 'messages that could not be processed, newest first',
    operation: 'listDeadLetters',
    options: [
      limitOption,
      {
        flags: '--state <state>',
        about: 'only those; retrying: they have failed, and are tried again',
        choices: states,
      },
    ],
    run: (call) =>
      pagedTable(call, 'listDeadLetters', { query: { state: call.options.state } }, [
        { head: 'id', cell: (one) => one.id },
        { head: 'state', cell: (one) => one.state },
        { head: 'queue', cell: (one) => one.queue },
        { head: 'message', cell: (one) => one.message, widthMax: 24 },
        { head: 'attempts', cell: (one) => one.attempts },
        { head: 'orders', cell: (one) => one.reservationIds.length },
        { head: 'sent', cell: (one) => one.occurredAt },
        { head: 'last error', cell: (one) => one.lastError, widthMax: 80 },
      ]),
  }),
  command({
    name: 'dead-letters show',
    about: 'one dead letter, with its errors and its body',
    operation: 'getDeadLetter',
    parameters: [letterId],
    async run({ gateway, args: [id] }) {
      const letter = await gateway.call('getDeadLetter', { path: { id } });
      const body = typeof letter.body === 'string' ? letter.body : JSON.stringify(letter.body);
      return {
        value: letter,
        lines: pairs([
          ['letter', letter.id],
          ['state', letter.state],
          ['queue', letter.queue],
          ['message', letter.message],
          ['sent', letter.occurredAt],
          ['attempts', letter.attempts],
          ['given up because', letter.reason],
          ['first error', letter.firstError],
          ['last error', letter.lastError],
          ['orders', letter.reservationIds.join(' ')],
          ['body', body],
        ]),
      };
    },
  }),
  command({
    name: 'dead-letters groups',
    about: 'waiting messages by queue and error: how many orders wait, until when, and what a replay would do',
    details: ['Errors that differ only in ids, numbers and names are one group.'],
    operation: 'listDeadLetterGroups',
    options: [limitOption],
    run: (call) =>
      pagedTable(call, 'listDeadLetterGroups', {}, [
        { head: 'queue', cell: (one) => one.queue },
        { head: 'letters', cell: (one) => one.letters },
        { head: 'orders', cell: (one) => one.orders },
        { head: 'since', cell: (one) => one.since },
        { head: 'orders close', cell: (one) => one.closesAt },
        { head: 'a replay', cell: (one) => one.replay?.split(':')[0] },
        { head: 'error', cell: (one) => one.error, widthMax: 200 },
      ]),
  }),
  command({
    name: 'dead-letters replay',
    about: 'send a message to its queue again, or with --queue all that have the same error',
    details: replayDetails,
    operation: 'replayDeadLetter',
    parameters: [replayId],
    options: [...groupOptions, { flags: '--dry-run', about: 'only predict the result' }],
    async run(call) {
      const { gateway, options } = call;
      const chosen = await deadLetterOrGroup(call);
      if (typeof chosen === 'string') {
        const response = await gateway.call('replayDeadLetter', {
          path: { id: chosen },
          query: { dryRun: options.dryRun },
        });
        return {
          value: response,
          lines: [`${response.id}: ${response.outcome}`],
          ending: replayEnding(response.outcome),
        };
      }
      const { queue, error, letters, orders } = chosen;
      if (!options.dryRun)
        return followRun(call, await gateway.call('replayDeadLetterGroup', { body: { queue, error } }));
      const outcome = chosen.replay ?? 'unknown';
      const lines = [`${letters} dead letters, ${orders} orders; the first: ${outcome}`];
      return { value: chosen, lines, ending: replayEnding(outcome) };
    },
  }),
  command({
    name: 'dead-letters discard',
    about:
      'discard a message, or with --queue all that have the same error: their orders are closed, and the units are free again',
    operation: 'discardDeadLetterGroup',
    parameters: [{ ...letterId, optional: true }],
    options: [...groupOptions, auditReason],
    confirm: ([id]) =>
      id === undefined
        ? 'Give all these messages up, and close the orders that wait for them?'
        : `Give the message ${id} up, and close the orders that wait for it?`,
    async run(call) {
      const { gateway, options } = call;
      const chosen = await deadLetterOrGroup(call);
      if (typeof chosen !== 'string') {
        const body = { queue: chosen.queue, error: chosen.error, reason: options.reason };
        return followRun(call, await gateway.call('discardDeadLetterGroup', { body }));
      }
      const letter = await gateway.call('discardDeadLetter', {
        path: { id: chosen },
        body: { reason: options.reason },
      });
      return {
        value: letter,
        lines: [`${letter.id} is ${letter.state}`],
        ending: letter.state === 'discarded' ? 'done' : 'refused',
      };
    },
  }),
  command({
    name: 'dead-letters prolong',
    about: 'close the orders of these messages later than 30 minutes after the failure',
    operation: 'prolongDeadLetterGroup',
    options: [
      { ...groupOptions[0], required: true },
      groupOptions[1],
      {
        flags: '--minutes <n>',
        about: 'from now, at most a day',
        parse: integer('--minutes', 1, 1_440),
        required: true,
      },
    ],
    async run({ gateway, options }) {
      const { queue, error } = await groupOf(gateway, options.queue, options.error);
      const response = await gateway.call('prolongDeadLetterGroup', {
        body: { queue, error, minutes: options.minutes },
      });
      return {
        value: response,
        lines: [`the orders of ${response.letters} dead letters stay open until ${response.closesAt}`],
      };
    },
  }),
];

/**
 * The exit code of a replay. It is a success if the letter was replayed, by this command or earlier. A dry run without a definite result is
 * not a success.
 */
export function replayEnding(outcome: string): Ending {
  if (/^(?:republished|already-replayed|would-be-(?:processed|acknowledged))\b/.test(outcome)) return 'done';
  return /^(?:would-die-again|already-discarded)\b/.test(outcome) ? 'refused' : 'unknown';
}

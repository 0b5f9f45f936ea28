import { plannedRound, type RaffleSteering } from '@floodgate/client';
import { command, type Command, type Result } from '../command/command.js';
import { auditReason, saleId } from '../command/options.js';
import { Failure } from '../failure.js';
import { pairs, table } from '../output/table.js';
import { raffleCheckCommand } from './check-command.js';
import { raffleRows, raffleStatus, type Raffle } from './raffle-text.js';
import { steeringRows } from './verdict-text.js';

export const raffleCommands: readonly Command[] = [
  command({
    name: 'raffle show',
    about: "show a raffle's entries, draw values and progress",
    operation: 'getAdminRaffle',
    parameters: [saleId],
    async run({ gateway, args: [id] }) {
      const raffle = await gateway.call('getAdminRaffle', { path: { id } });
      if (raffle.drawnAt === null) return shown(raffle);
      const proof = await gateway.call('getRaffleProof', { path: { saleId: id } }).catch((error: unknown) => {
        // Staff still see a raffle that the public no longer does.
        if (error instanceof Failure && error.problem?.status === 404) return null;
        throw error;
      });
      return shown(raffle, proof?.steering);
    },
  }),
  raffleCheckCommand,
  command({
    name: 'raffle draw',
    about: 'force a draw that is waiting for the beacon; without the beacon, it cannot be proven fair',
    details: [
      'Available once the entry list is closed and the beacon round is overdue. The round is still used if it can be fetched. A draw cannot be repeated. See docs/build/raffle.md.',
    ],
    operation: 'drawRaffleWithoutBeacon',
    roleNote: 'Merchants need self-publishing permission.',
    parameters: [saleId],
    options: [auditReason],
    confirm: ([id]) =>
      `Draw raffle ${id} now? This cannot be undone. If the beacon is unavailable, buyers and the verifier will see that the draw cannot be proven fair.`,
    async run({ gateway, args: [id], options: { reason } }) {
      const raffle = await gateway.call('drawRaffleWithoutBeacon', { path: { id }, body: { reason } });
      // The draw of a long list takes longer than the response.
      const status =
        raffle.state === 'CLOSED' ? 'the draw has started; run `raffle show` for the result' : raffleStatus(raffle);
      return { value: raffle, lines: [`${id}: ${status}`] };
    },
  }),
];

const roundText = (round: Raffle['round']): string | null => round && `${round.round}, at ${round.at}`;

const shown = (raffle: Raffle, steering?: RaffleSteering): Result => ({
  value: raffle,
  lines: [
    ...pairs([
      ['sale', raffle.saleId],
      ['state', raffle.state],
      ...raffleRows(raffle),
      ['hash of the seed', raffle.seedHash],
      ['digest of the list', raffle.digest],
      ['root of the list', raffle.root],
      ['round', roundText(plannedRound(raffle))],
      ['seed', raffle.seed],
      ['randomness', raffle.beacon?.randomness],
      ...(steering ? steeringRows(steering) : []),
    ]),
    '',
    ...table(
      [
        { head: 'item', cell: (item) => item.itemId },
        { head: 'units', cell: (item) => item.units },
        { head: 'entries', cell: (item) => item.entries },
        { head: 'unpaid', cell: (item) => item.unpaid },
        { head: 'paid', cell: (item) => item.paid },
        { head: 'last number', cell: (item) => item.lastNumber },
      ],
      raffle.items,
    ),
  ],
});

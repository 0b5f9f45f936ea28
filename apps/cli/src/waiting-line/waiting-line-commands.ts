import type { WaitingLineStatusView, SwitchName } from '@floodgate/contracts';
import { command, type Command, type Result } from '../command/command.js';
import { integer, saleId } from '../command/options.js';
import { checkedId } from '../gateway/checked-input.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { pairs, table } from '../output/table.js';
import { watch } from '../output/watch.js';
import { waitingLineText, paceText, rowsOf, type WaitingLineLook } from './waiting-line-text.js';

const pace = integer('the pace', 0, 1_000_000);

export const waitingLineCommands: readonly Command[] = [
  command({
    name: 'line list',
    about: 'the waiting lines of all sales, and their pace',
    operation: 'listLines',
    async run({ gateway }) {
      const lines = await gateway.call('listLines');
      if (lines.items.length > 0) return { value: lines, lines: [...linesTable(lines.items), '', paceText(lines)] };
      return { value: lines, lines: ['no sale has a waiting line', ...(lines.calling ? [] : [paceText(lines)])] };
    },
  }),
  command({
    name: 'line show',
    about: 'the waiting line of one sale, and what limits its pace',
    operation: 'listLines',
    parameters: [saleId],
    options: [
      {
        flags: '--watch <seconds>',
        about: 'repeat at this interval until the sale is over',
        parse: integer('--watch', 1, 3_600),
      },
    ],
    async run(call) {
      const { gateway, options } = call;
      const name = checkedId(call.args[0]);
      const everySeconds = options.watch;
      if (everySeconds === undefined) {
        const line = await lookAt(gateway, name);
        return { value: line, lines: pairs(rowsOf(line)) };
      }
      return watch(call, { everySeconds }, async () => {
        const line = await lookAt(gateway, name);
        return {
          value: line,
          line: waitingLineText(line),
          frame: (columns) => pairs(rowsOf(line)).map((row) => row.slice(0, Math.max(1, columns - 1))),
          over: line.state === 'over',
        };
      });
    },
  }),
  command({
    name: 'line pace',
    about: 'set the pace of all lines by hand, or 0 for the measured one',
    operation: 'setSwitch',
    parameters: [
      { name: 'reservations', about: 'per second, for all sales together; 0: the pace that the platform measures' },
    ],
    async run({ gateway, args: [text] }) {
      const value = pace(text);
      const done = value === 0 ? 'the pace is measured' : `the pace is ${value} reservations a second`;
      return set(gateway, 'line.reservations-per-second', value, done);
    },
  }),
  command({
    name: 'line stop',
    about: 'stop calling numbers in all sales; called numbers stay valid',
    operation: 'setSwitch',
    run: ({ gateway }) => set(gateway, 'line.calling', false, 'no further numbers are called'),
  }),
  command({
    name: 'line go',
    about: 'call numbers again after a stop',
    operation: 'setSwitch',
    run: ({ gateway }) => set(gateway, 'line.calling', true, 'numbers are called'),
  }),
];

const linesTable = (items: readonly WaitingLineStatusView[]): string[] =>
  table(
    [
      { head: 'sale', cell: (one) => one.saleId },
      { head: 'state', cell: (one) => one.state },
      { head: 'draw', cell: (one) => one.drawAt },
      { head: 'given', cell: (one) => one.last },
      { head: 'called', cell: (one) => one.counter },
      { head: 'per second', cell: (one) => Math.round(one.perSecond) },
      { head: 'waiting', cell: (one) => one.waiting },
      { head: 'units left', cell: (one) => one.unitsLeft },
      { head: 'stands still since', cell: (one) => one.stillSince },
    ],
    items,
  );

/** Reads the public state of a waiting line, and the details that only operators can see. */
async function lookAt(gateway: Gateway, saleName: string): Promise<WaitingLineLook> {
  const [line, { items, ...shared }] = await Promise.all([
    gateway.call('getSaleLine', { path: { saleId: saleName } }),
    gateway.call('listLines'),
  ]);
  const status = items.find((one) => one.saleId === line.saleId);
  return { waiting: 0, stillSince: null, ...line, ...status, ...shared };
}

async function set(gateway: Gateway, name: SwitchName, value: boolean | number, done: string): Promise<Result> {
  return { value: await gateway.call('setSwitch', { path: { name }, body: { value } }), lines: [done] };
}

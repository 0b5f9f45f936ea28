import { switchNames } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';
import { wholeTable } from '../output/list.js';

const switchCount = 1_000;

export const switchCommands: readonly Command[] = [
  command({
    name: 'switches list',
    about: 'list all switches and their values',
    operation: 'listSwitches',
    run: async ({ gateway }) =>
      wholeTable(await gateway.list('listSwitches', {}, switchCount), [
        { head: 'switch', cell: (one) => one.name },
        { head: 'value', cell: (one) => String(one.value) },
        { head: 'default', cell: (one) => String(one.default) },
        { head: 'set by', cell: (one) => one.changedBy, widthMax: 24 },
        { head: 'meaning', cell: (one) => one.meaning, widthMax: 120 },
      ]),
  }),
  command({
    name: 'switches set',
    about: 'set a switch; the change applies everywhere within 2 s and is recorded in the audit log',
    operation: 'setSwitch',
    parameters: [
      { name: 'name', about: 'the switch', choices: switchNames },
      { name: 'value', about: 'true, false, or a whole number' },
    ],
    async run({ gateway, args: [name, text] }) {
      const changed = await gateway.call('setSwitch', { path: { name }, body: { value: read(text) } });
      return { value: changed, lines: [`${changed.name} is ${String(changed.value)}`] };
    },
  }),
];

function read(text: string): boolean | number {
  if (text === 'true' || text === 'false') return text === 'true';
  if (/^\d{1,10}$/.test(text)) return Number(text);
  throw usageFailure('the value must be true, false or a whole number');
}

import type { QueryOf } from '@floodgate/contracts/api';
import { command, type Command } from '../command/command.js';
import { integer, ofMerchant } from '../command/options.js';
import { table } from '../output/table.js';

const pageMax = 100;

export const eventCommands: readonly Command[] = [
  command({
    name: 'events',
    about: "list the order, sale and item events sent to a merchant's systems",
    operation: 'listEvents',
    options: [
      {
        flags: '--after <number>',
        about: 'start after this event number (default: show the latest)',
        parse: integer('--after', 0, 999_999_999),
      },
      { flags: '--limit <n>', about: 'maximum number of rows', parse: integer('--limit', 1, pageMax), default: 20 },
      ofMerchant,
    ],
    async run({ gateway, options }) {
      const { after, limit, merchant } = options;
      const read = (query: QueryOf<'listEvents'>) =>
        gateway.call('listEvents', { query: { ...query, merchantId: merchant || undefined } });
      const page = await read({ limit, after: after ?? Math.max(0, (await read({})).after - limit) });
      const lines = table(
        [
          { head: 'event', cell: (one) => one.number },
          { head: 'time', cell: (one) => one.timestamp },
          { head: 'type', cell: (one) => one.type },
          { head: 'about', cell: (one) => one.data?.id ?? 'deleted' },
        ],
        page.items,
      );
      return { value: page, lines: [...lines, `next page: --after ${page.after}`] };
    },
  }),
];

import { existsSync } from 'node:fs';
import path from 'node:path';
import { exportFormats } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { pause } from '../command/pause.js';
import { Failure, usageFailure } from '../failure.js';
import { counted } from '../output/plain-text.js';
import { filterOptions, filtersIn } from './order-filters.js';

const lookMs = 1_000;

export const orderExportCommands: readonly Command[] = [
  command({
    name: 'orders export',
    about: 'export paid orders and their recipients, one row per item',
    operation: 'startOrderExport',
    parameters: [{ name: 'file', about: 'the .csv or .xlsx file to create' }],
    options: [
      ...filterOptions,
      { flags: '--since <export-id>', about: 'only orders that are new or have changed since this earlier export' },
    ],
    async run({ gateway, args: [name], options, json, screen, stop }) {
      const file = path.resolve(name);
      const format = exportFormats.find((one) => file.toLowerCase().endsWith(`.${one}`));
      if (!format) throw usageFailure(`${name} must end in ${exportFormats.map((one) => `.${one}`).join(' or ')}`);
      if (existsSync(file)) throw usageFailure(`${name} already exists`);
      let made = await gateway.call('startOrderExport', {
        body: { format, ...filtersIn(options), since: options.since },
      });
      const place = { path: { id: made.id } };
      for (let shown = 0; made.state === 'WAITING';) {
        // An interrupted command can be repeated, and then continues with the same export.
        await pause(lookMs, stop);
        made = await gateway.call('getOrderExport', place);
        if (!json && made.state === 'WAITING' && made.orders > shown)
          screen.print(`${made.orders} of about ${counted(made.ordersExpected, 'order')}\n`);
        shown = made.orders;
      }
      if (made.state !== 'DONE') throw new Failure('refused', made.problem ?? `the file is ${made.state}`);
      await gateway.download('downloadOrderExport', place, file);
      return {
        value: made,
        lines: [
          `${counted(made.orders, 'order')} in ${counted(made.rows, 'row')}, saved to ${name}`,
          `to export only new and changed orders next time: --since ${made.id}`,
        ],
      };
    },
  }),
];

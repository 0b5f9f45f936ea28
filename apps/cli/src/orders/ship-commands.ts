import { parcelSteps } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';
import { fileBody } from '../gateway/upload.js';

export const shipCommands: readonly Command[] = [
  command({
    name: 'orders ship',
    about: "mark orders as shipped, from a courier's file or by their numbers; exit 1 if one is refused",
    operation: 'moveParcels',
    options: [
      {
        flags: '--file <file>',
        about: 'a table with the columns order (id, number or your reference), tracking number and carrier',
      },
      { flags: '--order <order-ids>', about: 'or the numbers of orders, with commas between them' },
      { flags: '--step <step>', about: 'another step than shipped', choices: parcelSteps, default: 'shipped' },
      { flags: '--carrier <name>', about: 'the carrier of all parcels that name none' },
      { flags: '--number <tracking-number>', about: 'the tracking number, for one order' },
      { flags: '--further', about: 'new tracking numbers belong to further parcels, and correct no earlier ones' },
      { flags: '--needs-address', about: 'refuses orders whose address is missing, instead of warning about them' },
      { flags: '--preview', about: 'shows what would happen, and changes nothing' },
      { flags: '--column <name>', about: 'the column with the orders, if it has another name' },
      { flags: '--tracking <name>', about: 'the column with the tracking numbers, if it has another name' },
      { flags: '--untracked', about: 'also ships rows without a tracking number, in a file whose other rows have one' },
      { flags: '--despite-withdrawal', about: 'also ships the orders of a file whose buyers have withdrawn' },
      { flags: '--charset <name>', about: 'of a file that is not in UTF-8 or UTF-16, such as windows-1252' },
    ],
    async run({ gateway, options }) {
      const { file, order, step, carrier, number, column, charset, preview, further, needsAddress } = options;
      if ((file === undefined) === (order === undefined)) throw usageFailure('name either --file or --order');
      const query = {
        step,
        carrier: carrier || undefined,
        column: column || undefined,
        tracking: options.tracking || undefined,
        untracked: options.untracked || undefined,
        despiteWithdrawal: options.despiteWithdrawal || undefined,
        preview,
        further,
        needsAddress,
      };
      const orders = order?.split(',').map((orderId) => ({ orderId: orderId.trim() })) ?? [];
      if (number !== undefined && orders.length !== 1) throw usageFailure('--number belongs to one --order');
      const parcels = orders.map((one) => ({ ...one, ...(number && { trackingNumber: number }) }));
      const moved =
        file === undefined
          ? await gateway.call('moveParcels', { query, body: { parcels } })
          : await gateway.upload('moveParcels', { query }, fileBody(file, { charset }));
      const { added, duplicates, invalid, errors, ignored = [], warnings = [] } = moved;
      return {
        value: moved,
        lines: [
          ...(ignored.length > 0 ? [`ignored columns: ${ignored.join(', ')}`] : []),
          ...warnings,
          ...errors.map(({ line, message }) => (file === undefined ? message : `line ${line}: ${message}`)),
          ...(invalid > errors.length ? [`and ${invalid - errors.length} more`] : []),
          `${preview ? 'preview: ' : ''}${added} ${step === 'undo' ? 'undone' : step}, ${duplicates} unchanged, ${invalid} refused`,
        ],
        ending: invalid === 0 ? 'done' : 'refused',
      };
    },
  }),
];

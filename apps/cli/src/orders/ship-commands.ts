import { parcelSteps } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';
import { fileBody } from '../gateway/upload.js';

export const shipCommands: readonly Command[] = [
  command({
    name: 'orders ship',
    about: "mark orders as shipped, by number or from a carrier's file; exit 1 if any is rejected",
    operation: 'moveParcels',
    options: [
      {
        flags: '--file <file>',
        about: 'a file with columns for the order (ID, number or your reference), tracking number and carrier',
      },
      { flags: '--order <order-ids>', about: 'comma-separated order numbers, instead of --file' },
      { flags: '--step <step>', about: 'the delivery step to record', choices: parcelSteps, default: 'shipped' },
      { flags: '--carrier <name>', about: 'the carrier for parcels that do not specify one' },
      { flags: '--number <tracking-number>', about: 'the tracking number, for a single order' },
      { flags: '--further', about: 'add new tracking numbers as extra parcels instead of replacing earlier ones' },
      { flags: '--needs-address', about: 'reject orders with no address instead of warning about them' },
      { flags: '--preview', about: 'show what would happen without changing anything' },
      { flags: '--column <name>', about: 'the name of the order column, if different' },
      { flags: '--tracking <name>', about: 'the name of the tracking number column, if different' },
      { flags: '--untracked', about: 'ship rows with no tracking number, even if other rows have one' },
      { flags: '--despite-withdrawal', about: 'like --despite-hold, but only for orders whose buyers have withdrawn' },
      {
        flags: '--despite-hold',
        about: 'record parcels that have already left although the order is on hold or withdrawn',
      },
      { flags: '--charset <name>', about: "the file's encoding, such as big5 (default: detected)" },
    ],
    async run({ gateway, options }) {
      const { file, order, step, carrier, number, column, charset, preview, further, needsAddress } = options;
      if ((file === undefined) === (order === undefined)) throw usageFailure('specify either --file or --order');
      const query = {
        step,
        carrier: carrier || undefined,
        column: column || undefined,
        tracking: options.tracking || undefined,
        untracked: options.untracked || undefined,
        despiteHold: options.despiteHold || undefined,
        despiteWithdrawal: options.despiteWithdrawal || undefined,
        preview,
        further,
        needsAddress,
      };
      const orders = order?.split(',').map((orderId) => ({ orderId: orderId.trim() })) ?? [];
      if (number !== undefined && orders.length !== 1) throw usageFailure('--number needs exactly one --order');
      const parcels = orders.map((one) => ({ ...one, ...(number && { trackingNumber: number }) }));
      const moved =
        file === undefined
          ? await gateway.call('moveParcels', { query, body: { parcels } })
          : await gateway.upload('moveParcels', { query }, await fileBody(file, { charset }));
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

import { command, type Command, type Parameter } from '../command/command.js';
import { saleId } from '../command/options.js';
import { checkedId } from '../gateway/checked-input.js';
import { counted } from '../output/plain-text.js';
import { keepsWaitlist } from '../sale/keeps-waitlist.js';

const voucher: Parameter = { name: 'item-id', about: 'a voucher item in that sale' };

export const unsoldCodeCommands: readonly Command[] = [
  command({
    name: 'codes move',
    about: 'move unsold codes from a finished sale to an item in another sale',
    operation: 'moveCodes',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      voucher,
      { name: 'to-sale-id', about: 'the destination sale' },
      { name: 'to-item-id', about: 'a voucher item in that sale' },
    ],
    options: [
      {
        flags: '--end-waitlist',
        about: "first end the sale's waitlist, which otherwise keeps a code for each free unit",
      },
    ],
    async run({ gateway, options, args: [id, itemId, toSale, toItem] }) {
      const body = { to: { saleId: checkedId(toSale), itemId: checkedId(toItem) } };
      const isRunning = await keepsWaitlist(gateway, id, options.endWaitlist);
      const moved = await untilDone(() => gateway.call('moveCodes', { path: { id, itemId }, body }), 'moved');
      return {
        value: { moved },
        lines: [`${counted(moved, 'code')} moved to ${toItem}`, ...(isRunning ? [waitlistNote] : [])],
      };
    },
  }),
  command({
    name: 'codes remove',
    about: "remove an item's unsold codes; you can import them again later",
    operation: 'removeCodes',
    asMerchantOfSale: true,
    parameters: [saleId, voucher],
    confirm: ([sale, item]) => `Remove the unsold codes for ${item} in sale ${sale}?`,
    async run({ gateway, args: [id, itemId] }) {
      const removed = await untilDone(() => gateway.call('removeCodes', { path: { id, itemId } }), 'removed');
      return { value: { removed }, lines: [`${counted(removed, 'code')} removed`] };
    },
  }),
];

const waitlistNote =
  'The waitlist is still running, and keeps a code for each free unit. Add --end-waitlist to move those too.';

/** Adds up a count of the responses. If `isDone` is false, there are more codes, and the same request continues with them. */
async function untilDone<Name extends string>(
  request: () => Promise<{ isDone: boolean } & Record<NoInfer<Name>, number>>,
  name: Name,
): Promise<number> {
  for (let count = 0; ;) {
    const part = await request();
    count += part[name];
    if (part.isDone) return count;
  }
}

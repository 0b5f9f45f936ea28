import { command, type Command, type Parameter } from '../command/command.js';
import { saleId } from '../command/options.js';
import { checkedId } from '../gateway/checked-input.js';

const voucher: Parameter = { name: 'item-id', about: 'its voucher' };

export const unsoldCodeCommands: readonly Command[] = [
  command({
    name: 'codes move',
    about: 'move the codes that no buyer has from a sale that is over to an item of another one',
    operation: 'moveCodes',
    asMerchantOfSale: true,
    parameters: [
      saleId,
      voucher,
      { name: 'to-sale-id', about: 'the other sale' },
      { name: 'to-item-id', about: 'its voucher' },
    ],
    async run({ gateway, args: [id, itemId, toSale, toItem] }) {
      const body = { to: { saleId: checkedId(toSale), itemId: checkedId(toItem) } };
      const moved = await untilDone(() => gateway.call('moveCodes', { path: { id, itemId }, body }), 'moved');
      return { value: { moved }, lines: [`${moved} codes are moved to ${toItem}`] };
    },
  }),
  command({
    name: 'codes remove',
    about: 'remove the codes of an item that no buyer has; they can be imported again',
    operation: 'removeCodes',
    asMerchantOfSale: true,
    parameters: [saleId, voucher],
    confirm: ([sale, item]) => `Remove the codes of ${item} in sale ${sale} that no buyer has?`,
    async run({ gateway, args: [id, itemId] }) {
      const removed = await untilDone(() => gateway.call('removeCodes', { path: { id, itemId } }), 'removed');
      return { value: { removed }, lines: [`${removed} codes are removed`] };
    },
  }),
];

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

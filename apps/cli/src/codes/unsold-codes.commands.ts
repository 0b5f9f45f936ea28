import type { Call, Command, Parameter, Result } from '../command/command.js';
import { saleId } from '../command/options.js';
import { salePath, segment } from '../gateway/gateway.client.js';

const itemId: Parameter = { name: 'item-id', about: 'its voucher' };
const codesPath = (sale: string, item: string): string => `${salePath(sale)}/items/${segment(item)}/codes`;

/** The gateway's answer to both commands. If `isDone` is false, there are more codes, and the same request continues with them. */
interface Part {
  isDone: boolean;
}

export const unsoldCodeCommands: readonly Command[] = [
  {
    name: 'codes move',
    about: 'move the codes that no buyer has from a sale that is over to an item of another one',
    role: 'merchant',
    parameters: [
      saleId,
      itemId,
      { name: 'to-sale-id', about: 'the other sale' },
      { name: 'to-item-id', about: 'its voucher' },
    ],
    run: move,
  },
  {
    name: 'codes remove',
    about: 'remove the codes of an item that no buyer has; they can be imported again',
    role: 'merchant',
    parameters: [saleId, itemId],
    confirm: ([sale, item]) => `Remove the codes of ${item} in sale ${sale} that no buyer has?`,
    run: remove,
  },
];

async function move({ gateway, args: [sale = '', item = '', toSale = '', toItem = ''] }: Call): Promise<Result> {
  const to = { saleId: segment(toSale), itemId: segment(toItem) };
  const path = `${codesPath(sale, item)}/move`;
  const moved = await untilDone(() => gateway.post<Part & { moved: number }>(path, { to }), 'moved');
  return { value: { moved }, lines: [`${moved} codes are moved to ${toItem}`] };
}

async function remove({ gateway, args: [sale = '', item = ''] }: Call): Promise<Result> {
  const path = codesPath(sale, item);
  const removed = await untilDone(() => gateway.delete<Part & { removed: number }>(path), 'removed');
  return { value: { removed }, lines: [`${removed} codes are removed`] };
}

async function untilDone<Name extends string>(
  ask: () => Promise<Part & Record<Name, number>>,
  name: Name,
): Promise<number> {
  for (let count = 0; ;) {
    const part = await ask();
    count += part[name];
    if (part.isDone) return count;
  }
}

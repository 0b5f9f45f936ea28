import { minorUnits, moneyText, type ItemQuantity, type Money, type View } from '@floodgate/contracts';
import { command, type Call, type Command } from '../command/command.js';
import { auditReason, repeatedLines } from '../command/options.js';
import { usageFailure } from '../failure.js';

export const refundOrderCommand: Command = command({
  name: 'orders refund',
  about: 'refund a paid order and take back its units and codes, or refund a part of its money',
  details: [
    'With --items, units that never left are sold again at once, and the others are written off.',
    'After a time-out, repeat the same command: it refunds only once.',
  ],
  operation: 'refundOrder',
  parameters: [{ name: 'order-id', about: 'the id of the order, which `orders list --search NUMBER` finds' }],
  options: [
    auditReason,
    { flags: '--missing', about: 'the units, or those of --items, do not exist any more: do not sell them again' },
    { flags: '--amount <money>', about: 'return only this amount, such as 12.50; the buyer keeps the order' },
    { flags: '--items <items>', about: 'return only what these units cost: ITEM=UNITS,…' },
    { flags: '--shipping', about: 'return only the shipping fee, or with --items the fee too. Possible once' },
  ],
  confirm: ([id]) => `Refund the order ${id}?`,
  async run({ gateway, args: [id], options }) {
    const body = { reason: options.reason, ...(await requestOf(gateway, id, options)) };
    const { value: refunded, isRepeated } = await gateway.callOnce('refundOrder', { path: { id }, body });
    const lines = [...refundLines(refunded), ...repeatedLines(refunded.units === undefined && isRepeated)];
    return { value: refunded, lines };
  },
});

function refundLines({
  orderId,
  amount,
  left,
  units,
  redeemed,
  freed,
  writtenOff,
}: View.Schema<'RefundedOrder'>): string[] {
  const fate = freed ? '' : `. Its units are ${units === 'sell' ? 'sold again' : 'written off'}`;
  return [
    units
      ? `${orderId} is being refunded: ${moneyText(amount)}${fate}`
      : `${moneyText(amount)} of ${orderId} go back to the buyer, who keeps the order. ${moneyText(left)} can still be refunded`,
    ...unitsLine('Sold again', freed),
    ...unitsLine('Written off', writtenOff),
    ...(redeemed ? [`The buyer has redeemed ${redeemed} of its vouchers. These are not sold again`] : []),
  ];
}

const unitsLine = (fate: string, units: readonly ItemQuantity[] = []): string[] =>
  units.length > 0 ? [`${fate}: ${units.map(({ itemId, quantity }) => `${quantity} x ${itemId}`).join(', ')}`] : [];

/** What to refund: the whole order, an amount in its currency, or some of its units and its shipping fee. */
interface RefundRequest {
  units?: 'sell' | 'missing';
  amount?: Money;
  items?: ItemQuantity[];
  shipping?: true;
}

async function requestOf(
  gateway: Call['gateway'],
  id: string,
  { missing, amount, items, shipping }: { missing?: true; amount?: string; items?: string; shipping?: true },
): Promise<RefundRequest> {
  if (amount !== undefined && (missing ?? items) !== undefined)
    throw usageFailure('--amount excludes --missing and --items');
  if (items !== undefined)
    return { items: items.split(',').map(itemIn), ...(shipping && { shipping }), ...(missing && { units: 'missing' }) };
  if (shipping && (missing ?? amount) !== undefined) throw usageFailure('--shipping stands alone, or beside --items');
  if (shipping) return { shipping };
  if (amount === undefined) return { units: missing ? 'missing' : 'sell' };
  const { currency } = (await gateway.call('getStaffOrder', { path: { id } })).amount;
  const minor = minorUnits(amount, currency);
  if (minor === null) throw usageFailure(`${JSON.stringify(amount)} is no amount in ${currency}: write 12.50`);
  return { amount: { amount: minor, currency } };
}

function itemIn(text: string): ItemQuantity {
  const [, itemId, units] = /^([^=]+)=([1-9]\d{0,2})$/.exec(text) ?? [];
  if (itemId === undefined) throw usageFailure(`${JSON.stringify(text)} is no item: write ITEM=UNITS`);
  return { itemId, quantity: Number(units) };
}

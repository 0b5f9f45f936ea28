import { minorUnits, moneyText, type ItemQuantity, type Money, type View } from '@floodgate/contracts';
import { command, type Call, type Command } from '../command/command.js';
import { auditReason, repeatedLines } from '../command/options.js';
import { usageFailure } from '../failure.js';

export const refundOrderCommand: Command = command({
  name: 'orders refund',
  about: 'refund a paid order and take back its units and codes, or issue a partial refund',
  details: [
    'A full refund needs --restock or --missing, because only you know whether the goods have left.',
    'With --items, unshipped units go straight back on sale and the rest are written off.',
    'After a timeout, it is safe to rerun the same command: it only refunds once.',
  ],
  operation: 'refundOrder',
  parameters: [{ name: 'order-id', about: 'the order ID; find it with `orders list --search NUMBER`' }],
  options: [
    auditReason,
    { flags: '--restock', about: 'put the units (or just those in --items) back on sale, because they have not left' },
    {
      flags: '--missing',
      about: 'write off the units (or just those in --items) instead of putting them back on sale',
    },
    { flags: '--amount <money>', about: 'refund only this amount, such as 12.50; the buyer keeps the order' },
    { flags: '--items <items>', about: 'refund only these units: ITEM=UNITS,…' },
    { flags: '--shipping', about: 'refund the shipping fee, alone or with --items (once per order)' },
  ],
  confirm: ([id]) => `Refund order ${id}?`,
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
  const fate = freed ? '' : `. Its units are ${units === 'sell' ? 'back on sale' : 'written off'}`;
  return [
    units
      ? `${orderId} is being refunded: ${moneyText(amount)}${fate}`
      : `refunding ${moneyText(amount)} of ${orderId}; the buyer keeps the order. ${moneyText(left)} can still be refunded`,
    ...unitsLine('Back on sale', freed),
    ...unitsLine('Written off', writtenOff),
    ...(redeemed ? [`The buyer has redeemed ${redeemed} of its vouchers, which will not be resold`] : []),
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
  {
    restock,
    missing,
    amount,
    items,
    shipping,
  }: { restock?: true; missing?: true; amount?: string; items?: string; shipping?: true },
): Promise<RefundRequest> {
  if (restock && missing) throw usageFailure('use either --restock or --missing');
  const units = restock ? 'sell' : missing && 'missing';
  if (amount !== undefined && (units ?? items) !== undefined)
    throw usageFailure('--amount cannot be combined with --restock, --missing or --items');
  if (items !== undefined)
    return { items: items.split(',').map(itemIn), ...(shipping && { shipping }), ...(units && { units }) };
  if (shipping && (units ?? amount) !== undefined) throw usageFailure('use --shipping alone or with --items');
  if (shipping) return { shipping };
  if (units) return { units };
  if (amount === undefined)
    throw usageFailure(
      'choose what happens to the units: --restock puts them back on sale, and --missing writes them off',
    );
  const { currency } = (await gateway.call('getStaffOrder', { path: { id } })).amount;
  const minor = minorUnits(amount, currency);
  if (minor === null)
    throw usageFailure(`${JSON.stringify(amount)} is not a valid ${currency} amount: use a number such as 12.50`);
  return { amount: { amount: minor, currency } };
}

function itemIn(text: string): ItemQuantity {
  const [, itemId, units] = /^([^=]+)=([1-9]\d{0,2})$/.exec(text) ?? [];
  if (itemId === undefined) throw usageFailure(`${JSON.stringify(text)} is not a valid item: use ITEM=UNITS`);
  return { itemId, quantity: Number(units) };
}

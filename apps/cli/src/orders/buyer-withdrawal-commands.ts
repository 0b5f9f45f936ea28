import { moneyText, type BuyerWithdrawalView, type ItemQuantity } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';

const parameters = [
  { name: 'order-id', about: 'the order ID' },
  { name: 'number', about: 'the withdrawal number from `orders show`' },
] as const;

export const buyerWithdrawalCommands: readonly Command[] = [
  command({
    name: 'orders settle-withdrawal',
    about: "refund the items in a buyer's withdrawal, plus shipping if they keep nothing",
    details: [
      'Find these orders with `orders list --buyer-withdrawal open`. The command is safe to retry: it only refunds once.',
    ],
    operation: 'settleBuyerWithdrawal',
    parameters,
    options: [
      { flags: '--missing', about: 'write off the units, even those that never shipped' },
      { flags: '--dry-run', about: 'show the amount without refunding it' },
    ],
    confirm: ([id, number]) => `Settle withdrawal ${number} of ${id} with a refund?`,
    async run({ gateway, args: [id, text], options: { missing, dryRun } }) {
      const body = { number: numberOf(text), ...(missing && { units: 'missing' as const }) };
      const value = await gateway.call('settleBuyerWithdrawal', { path: { id }, query: { dryRun }, body });
      const { number, amount, shipping, items, redeemed, freed = [], writtenOff = [] } = value;
      const fee = shipping ? `, including ${moneyText(shipping)} for shipping` : '';
      return {
        value,
        lines: [
          `Withdrawal ${number} of ${id} ${dryRun ? 'would refund' : 'is settled with'} ${moneyText(amount)}${fee}`,
          ...(items.length > 0 ? [`Units: ${unitsText(items)}`] : []),
          ...(freed.length > 0 ? [`Back on sale: ${unitsText(freed)}`] : []),
          ...(writtenOff.length > 0 ? [`Written off: ${unitsText(writtenOff)}`] : []),
          ...(redeemed ? [`The buyer has redeemed ${redeemed} of these vouchers`] : []),
        ],
      };
    },
  }),
  command({
    name: 'orders answer-withdrawal',
    about: "mark a buyer's withdrawal as answered, without a refund",
    details: [
      'Find these orders with `orders list --buyer-withdrawal open`. To refund one instead, use `orders settle-withdrawal`.',
    ],
    operation: 'answerBuyerWithdrawal',
    parameters,
    async run({ gateway, args: [id, text] }) {
      const number = numberOf(text);
      const value = await gateway.call('answerBuyerWithdrawal', { path: { id }, body: { number } });
      const state = value.buyerWithdrawals?.find((one) => one.number === number)?.state;
      return { value, lines: [`Withdrawal ${number} of ${id} is ${state}`] };
    },
  }),
];

export function buyerWithdrawalPair({ number, state, items, reason, declaredAt }: BuyerWithdrawalView) {
  return [
    `withdrawal ${number}`,
    `${state}: ${unitsText(items)}, declared ${declaredAt}${reason ? `, "${reason}"` : ''}`,
  ] as const;
}

function numberOf(text: string): number {
  if (!/^[1-9]\d{0,3}$/.test(text))
    throw usageFailure(`${JSON.stringify(text)} is not a valid withdrawal number: use a number such as 1`);
  return Number(text);
}

const unitsText = (items: readonly ItemQuantity[]): string =>
  items.map(({ itemId, quantity }) => `${itemId}=${quantity}`).join(',');

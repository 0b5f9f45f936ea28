import { moneyText, type BuyerWithdrawalView, type ItemQuantity } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';

const parameters = [
  { name: 'order-id', about: 'the id of the order' },
  { name: 'number', about: 'the number of the withdrawal, which `orders show` names' },
] as const;

export const buyerWithdrawalCommands: readonly Command[] = [
  command({
    name: 'orders settle-withdrawal',
    about: "refund the items of a buyer's withdrawal, and the shipping fee if the buyer keeps nothing",
    details: ['`orders list --buyer-withdrawal open` finds the orders. Repeated, the command refunds only once.'],
    operation: 'settleBuyerWithdrawal',
    parameters,
    options: [
      { flags: '--missing', about: 'write the units off, also those that never left' },
      { flags: '--dry-run', about: 'show the amount, and change nothing' },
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
          ...(freed.length > 0 ? [`For sale again: ${unitsText(freed)}`] : []),
          ...(writtenOff.length > 0 ? [`Written off: ${unitsText(writtenOff)}`] : []),
          ...(redeemed ? [`The buyer has redeemed ${redeemed} of these vouchers`] : []),
        ],
      };
    },
  }),
  command({
    name: 'orders answer-withdrawal',
    about: "mark a buyer's withdrawal as answered, without a refund",
    details: ['`orders list --buyer-withdrawal open` finds the orders, and `orders settle-withdrawal` refunds one.'],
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
  if (!/^[1-9]\d{0,3}$/.test(text)) throw usageFailure(`${JSON.stringify(text)} is no number of a withdrawal: write 1`);
  return Number(text);
}

const unitsText = (items: readonly ItemQuantity[]): string =>
  items.map(({ itemId, quantity }) => `${itemId}=${quantity}`).join(',');

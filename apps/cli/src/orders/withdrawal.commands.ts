import type { BuyerWithdrawalView } from '@floodgate/contracts';
import { command, type Command } from '../command/command.js';
import { usageFailure } from '../failure.js';

export const buyerWithdrawalCommands: readonly Command[] = [
  command({
    name: 'orders answer-withdrawal',
    about: "mark a buyer's withdrawal as answered, without a refund",
    details: ['`orders list --buyer-withdrawal open` finds the orders, and `orders refund` settles one with a refund.'],
    role: 'merchant (own sales), operator or support',
    parameters: [
      { name: 'order-id', about: 'the id of the order' },
      { name: 'number', about: 'the number of the withdrawal, which `orders show` names' },
    ],
    async run({ gateway, args: [id, text] }) {
      if (!/^[1-9]\d{0,3}$/.test(text))
        throw usageFailure(`${JSON.stringify(text)} is no number of a withdrawal: write 1`);
      const number = Number(text);
      const value = await gateway.call('answerBuyerWithdrawal', { path: { id }, body: { number } });
      const state = value.buyerWithdrawals?.find((one) => one.number === number)?.state;
      return { value, lines: [`Withdrawal ${number} of ${id} is ${state}`] };
    },
  }),
];

export function withdrawalPair({ number, state, items, reason, declaredAt }: BuyerWithdrawalView) {
  const units = items.map(({ itemId, quantity }) => `${itemId}=${quantity}`).join(',');
  return [
    `withdrawal ${number}`,
    `${state}: ${units}, declared ${declaredAt}${reason ? `, "${reason}"` : ''}`,
  ] as const;
}

import type { Order, ExpectedBuyerWithdrawal } from './records.js';
import type { Scene } from './purchase.js';
import { awaited } from './waiting.js';
import { amountDue, hasOpenWithdrawal, isEverything, openWithdrawals } from './buyer-withdrawals.js';

const returnedRule = 'To do never asks for money that was returned';

/** The rule that is broken if a withdrawal gets less than it asks for. */
const shortfallRule = (order: Order, { due }: ExpectedBuyerWithdrawal): string =>
  isEverything(order, due)
    ? 'an order that delivers nothing keeps no money'
    : 'a withdrawal gets the price of its items';

/** Compares an amount with what the withdrawal asks for now. Its result is the arguments of `demand` or `awaited`. */
export function amountCheck(
  order: Order,
  withdrawal: ExpectedBuyerWithdrawal,
): (amount: number) => Parameters<typeof awaited> {
  const due = amountDue(order, withdrawal);
  const rule = shortfallRule(order, withdrawal);
  return (amount) => [
    amount === due,
    amount > due ? returnedRule : rule,
    `withdrawal ${withdrawal.number} from ${order.name} gets ${amount}, by the books ${due}`,
  ];
}

/** To do has exactly the withdrawals that are open by the records, and asks for the money that they still lack. */
export async function compareToDo({ caller, cast, records }: Scene): Promise<void> {
  const query = { buyerWithdrawal: 'open', limit: '100' };
  const { items } = await caller.read(cast.merchant, 'listSoldOrders', { query });
  for (const order of records.orders) {
    const listed = items.find(({ id }: any) => id === order.id);
    const shown: number[] = (listed?.buyerWithdrawals ?? []).flatMap(({ number, state }: any) =>
      state === 'open' ? [number] : [],
    );
    const recorded = openWithdrawals(order);
    const surplus = shown.filter((number) => !recorded.some((one) => one.number === number));
    const isRight = surplus.length === 0 && (!listed || hasOpenWithdrawal(order));
    awaited(isRight, returnedRule, `it has ${order.name}, with the withdrawals ${shown.join(', ')}`);
    for (const withdrawal of recorded) {
      const { number } = withdrawal;
      const detail = `To do lacks withdrawal ${number} from ${order.name}, which asks for ${amountDue(order, withdrawal)}`;
      awaited(shown.includes(number), shortfallRule(order, withdrawal), detail);
      const request = { at: [order.id], query: { dryRun: 'true' }, body: { number } };
      const { amount } = (await caller.must(cast.merchant, 'settleBuyerWithdrawal', request)).amount;
      awaited(...amountCheck(order, withdrawal)(amount));
    }
  }
}

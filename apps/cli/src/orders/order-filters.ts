import { deliveryStates, listedStates } from '@floodgate/contracts';
import type { OptionsOf } from '../command/command.js';

export const filterOptions = [
  { flags: '--sale <sale-id>', about: 'only those of this sale' },
  {
    flags: '--state <state>',
    about: 'PAID with --delivery open: to ship; REFUNDING: the money is on its way back; ORDERED: waits for its pickup',
    choices: listedStates,
  },
  { flags: '--delivery <state>', about: 'only those whose delivery is this far', choices: deliveryStates },
  { flags: '--item <item-id>', about: 'only those with this item' },
  {
    flags: '--recipient <state>',
    about:
      'missing: only those whose buyers still have to say who gets them; needs --sale, or --state PAID with --delivery open',
    choices: ['missing'],
  },
  {
    flags: '--buyer-withdrawal <state>',
    about: 'open: only those whose buyers have withdrawn, and wait for a refund or an answer',
    choices: ['open'],
  },
  {
    flags: '--refund <state>',
    about: 'failed: only those with a refund that waits for an operator',
    choices: ['failed'],
  },
  { flags: '--from <time>', about: 'only those paid at this time or later: 2026-11-27T10:00:00+01:00' },
  { flags: '--until <time>', about: 'only those paid before this time' },
  {
    flags: '--search <text>',
    about:
      "the id or short number of an order, the number of a payment or parcel, a voucher's code, a receipt, the shop's reference, an account, or the recipient's name, mail address or phone number",
  },
] as const;

/** The gateway's filters for paid orders. */
export function filtersIn(options: OptionsOf<typeof filterOptions>) {
  const { sale, state, delivery, item, recipient, buyerWithdrawal, refund, from, until, search } = options;
  return {
    saleId: sale,
    state,
    delivery,
    itemId: item,
    recipient,
    buyerWithdrawal,
    refund,
    paidFrom: from,
    paidUntil: until,
    search,
  };
}

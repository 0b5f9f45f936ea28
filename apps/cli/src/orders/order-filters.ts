import { deliveryStates, listedStates } from '@floodgate/contracts';
import type { Option } from '../command/command.js';

/** The gateway's filters for paid orders, by option. */
const filters = {
  sale: 'saleId',
  state: 'state',
  delivery: 'delivery',
  item: 'itemId',
  recipient: 'recipient',
  from: 'paidFrom',
  until: 'paidUntil',
  search: 'search',
} as const;

export const filterOptions: readonly Option[] = [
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
    about: 'missing: only those whose buyers still have to say who gets them; needs --sale',
    choices: ['missing'],
  },
  { flags: '--from <time>', about: 'only those paid at this time or later: 2026-11-27T10:00:00+01:00' },
  { flags: '--until <time>', about: 'only those paid before this time' },
  {
    flags: '--search <text>',
    about:
      "the id or short number of an order, the number of a payment or parcel, a voucher's code, a receipt, the shop's reference, an account, or the recipient's name, mail address or phone number",
  },
];

export const filtersIn = (options: Readonly<Record<string, unknown>>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(filters)
      .filter(([option]) => options[option] !== undefined)
      .map(([option, name]) => [name, String(options[option])]),
  );

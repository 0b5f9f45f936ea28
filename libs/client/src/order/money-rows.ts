import { formatMoney } from '../texts/format.js';
import { textTable } from '../texts/translation.js';
import type { Money, Schemas } from '../types.js';

/** `included` describes a total that contains the charge. Its amount is null if the charge is free. */
export const moneyTexts = textTable('money', {
  en: {
    charges: {
      shipping: {
        name: 'Shipping',
        free: 'Free',
        included: (amount: string | null): string => (amount ? `incl. ${amount} shipping` : 'Free shipping'),
      },
    },
    otherCharge: 'Fee',
    discount: 'Discount',
    surplus: 'Overpaid',
    paid: 'Paid',
  },
  'zh-CN': {
    charges: {
      shipping: { name: '运费', free: '包邮', included: (amount) => (amount ? `含运费 ${amount}` : '包邮') },
    },
    otherCharge: '附加费',
    discount: '优惠',
    surplus: '多付金额',
    paid: '实付',
  },
});

/** A row of a bill, in the buyer's language. `kind` is that of a charge, or `discount`, `surplus` or `paid`. */
export interface MoneyRow {
  kind: string;
  name: string;
  text: string;
}

/** An order, a receipt or a reservation. `shipping` counts only if it lists no charges, as in a message that an earlier release stored. */
export interface Billed {
  money?: Partial<Pick<Schemas['OrderMoney'], 'charges' | 'discount' | 'surplus' | 'taken'>> | undefined;
  charges?: Schemas['Charges'] | undefined;
  shipping?: Money | undefined;
}

/** The rows between the items and the total: one for each charge, also for kinds that are newer than this library. */
export function chargeRows(
  { money, charges, shipping }: Billed,
  language: string,
  format = (amount: Money): string => formatMoney(amount, language),
): MoneyRow[] {
  const all = money?.charges ?? charges ?? (shipping ? [{ kind: 'shipping', amount: shipping }] : []);
  const texts = moneyTexts(language);
  const known = new Map(Object.entries(texts.charges));
  return all.map(({ kind, amount }) => {
    const words = known.get(kind);
    return {
      kind,
      name: words?.name ?? texts.otherCharge,
      text: words && amount.amount === 0 ? words.free : format(amount),
    };
  });
}

/** The rows below the total. There are none unless the buyer has paid another amount or currency than the price. */
export function paymentRows(
  { money: { discount, surplus, taken } = {} }: Billed,
  language: string,
  format = (amount: Money): string => formatMoney(amount, language),
): MoneyRow[] {
  if (!discount || !surplus || !taken) return [];
  const texts = moneyTexts(language);
  const paid = { kind: 'paid', name: texts.paid, text: format(taken) };
  if (discount.amount + surplus.amount === 0) return taken.currency === discount.currency ? [] : [paid];
  const difference =
    discount.amount > 0
      ? { kind: 'discount', name: texts.discount, text: `−${format(discount)}` }
      : { kind: 'surplus', name: texts.surplus, text: format(surplus) };
  return [difference, paid];
}

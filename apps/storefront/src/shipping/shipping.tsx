import { formatMoney, type Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';

/** More names would push the products out of view, so they are folded away. */
const namedMax = 5;

/** The fee and the countries of a sale, for buyers who have not reserved yet. */
export function ShippingTerms({ sale: { shipping, items } }: { sale: Sale }): JSX.Element | null {
  const { t, language } = useWords();
  if (!shipping || !items.some(({ kind }) => kind === 'goods')) return null;
  const { fee, freeFrom, countries } = shipping;
  const fees =
    fee.amount === 0
      ? [t.shipping.freeShipping]
      : [t.shipping.fee(formatMoney(fee, language)), freeFrom && t.shipping.freeFrom(formatMoney(freeFrom, language))];
  const isLong = countries !== null && countries.length > namedMax;
  return (
    <div class="shipping-terms">
      <p>
        {[...fees, countries && !isLong && t.shipping.only(namesOf(countries, language))].filter(Boolean).join(' · ')}
      </p>
      {isLong && <ServedCountries countries={countries} />}
    </div>
  );
}

export function ServedCountries({ countries }: { countries: readonly string[] }): JSX.Element {
  const { t, language } = useWords();
  const names = namesOf(countries, language);
  if (countries.length <= namedMax) return <p class="served">{t.shipping.only(names)}</p>;
  return (
    <details class="served">
      <summary>{t.shipping.many(countries.length)}</summary>
      <p>{names}</p>
    </details>
  );
}

function namesOf(codes: readonly string[], language: string): string {
  const names = new Intl.DisplayNames(language, { type: 'region' });
  const sorted = codes.map((code) => names.of(code) ?? code).sort(new Intl.Collator(language).compare);
  return new Intl.ListFormat(language).format(sorted);
}

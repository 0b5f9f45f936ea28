import { because, countryList, type Why } from '@floodgate/contracts';
import type { Sale } from '../sale.js';

export const addressNote = ({ recipient }: Sale): string =>
  recipient === 'address' ? 'Buyers are asked for an address.' : 'Buyers are not asked for an address.';

export function taxNote(sale: Sale): string {
  if (deliveredRates(sale).length === 0) return 'No goods have a tax rate.';
  const countries = new Set(sale.shipping?.countryTaxRates?.map(({ country }) => country));
  return countries.size === 0
    ? 'The tax rates do not depend on the country.'
    : `Countries with their own tax rates: ${countryList([...countries])}.`;
}

/** Which rate is due depends on the merchant's country and turnover, so these are no errors. */
export function taxWarning(sale: Sale): Why | null {
  const { shipping, recipient } = sale;
  if (!shipping && recipient !== 'address') return null;
  const rates = deliveredRates(sale);
  const byCountry = shipping?.countryTaxRates ?? [];
  const shared = rates.flatMap((rate) => {
    const replaced = byCountry.filter(({ insteadOf }) => insteadOf === rate).map(({ country }) => country);
    const others = shipping?.countries?.filter((country) => !replaced.includes(country));
    if (others && others.length <= 1) return [];
    return [{ rate, countries: others ?? null, hasExceptions: replaced.length > 0 }];
  });
  const unused = new Set(byCountry.map(({ insteadOf }) => insteadOf).filter((rate) => !rates.includes(rate)));
  return shared.length + unused.size > 0 ? because('tax-rates-doubtful', { shared, unused: [...unused] }) : null;
}

/** The rates that a country of delivery can replace, the highest first. */
function deliveredRates({ items, shipping }: Sale): number[] {
  const goods = items.filter(({ kind }) => kind === 'goods');
  const rates = goods.length === 0 ? [] : [...goods.map(({ taxRate }) => taxRate), shipping?.taxRate];
  return [...new Set(rates.filter((rate) => rate !== undefined))].toSorted((a, b) => b - a);
}

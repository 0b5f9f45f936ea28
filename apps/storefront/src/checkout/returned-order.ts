import { tabStorage } from '@floodgate/pages';
import { otherParameters, parameter } from './return-address.js';

/** Emails to a buyer in a queue add the sale's ID to their link. */
const entryParameter = 'floodgate-entry';

/** The number of the order for which a provider has sent this tab back. @param saleId only if it is of this sale */
export function returnedOrder(saleId?: string): string | null {
  const [, sale, number] = /^([\w~-]+)\.([\d-]{11,13})/.exec(takeParameter(parameter) ?? '') ?? [];
  return number && (saleId ?? sale) === sale ? number : null;
}

/** Whether this tab was opened from an email about an entry in this sale's queue. */
export const returnsToEntry = (saleId: string): boolean => takeParameter(entryParameter) === saleId;

/** The sale of that order or entry. */
export const returnedSale = (): string | null =>
  takeParameter(parameter)?.split('.')[0] ?? takeParameter(entryParameter);

/** A buyer who is logged in sees the order or the entry itself. */
export function forgetReturn(): void {
  for (const name of [parameter, entryParameter]) tabStorage.removeItem(name);
}

/** Moves a parameter from the URL to the tab's storage, because buyers share what the address bar shows. */
function takeParameter(name: string): string | null {
  const { location, history } = outerWindow();
  const named = new URLSearchParams(location.search).get(name);
  if (named) {
    tabStorage.setItem(name, named);
    history.replaceState(
      history.state,
      '',
      Object.assign(new URL(location.href), { search: otherParameters(location.search, name).join('&') }),
    );
  }
  return tabStorage.getItem(name);
}

/** The whole window, unless the element is in a frame of another origin, from which it cannot be read. */
export function outerWindow(): Window {
  try {
    return top?.location.href ? top : window;
  } catch {
    return window;
  }
}

import { tabStorage } from '@floodgate/pages';
import { otherParameters, parameter } from './return-address.js';

/** The number of the order for which a provider has sent this tab back. @param saleId only if it is of this sale */
export function returnedOrder(saleId?: string): string | null {
  const { location, history } = outerWindow();
  const named = new URLSearchParams(location.search).get(parameter);
  if (named) {
    // Buyers share what the address bar shows.
    tabStorage.setItem(parameter, named);
    history.replaceState(
      history.state,
      '',
      Object.assign(new URL(location.href), { search: otherParameters(location.search).join('&') }),
    );
  }
  const [, sale, number] = /^([\w~-]+)\.([\d-]{11,13})/.exec(tabStorage.getItem(parameter) ?? '') ?? [];
  return number && (saleId ?? sale) === sale ? number : null;
}

/** A buyer who is logged in sees the order itself. */
export const forgetReturn = (): void => tabStorage.removeItem(parameter);

/** The whole window, unless the element is in a frame of another origin, from which it cannot be read. */
export function outerWindow(): Window {
  try {
    return top?.location.href ? top : window;
  } catch {
    return window;
  }
}

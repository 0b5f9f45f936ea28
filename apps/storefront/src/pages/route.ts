import { homePath } from '@floodgate/pages';
import { useLayoutEffect, useState } from 'preact/hooks';

/** A page of the storefront. */
export type Route =
  | { page: 'sales'; merchantId?: string | undefined }
  | { page: 'sale'; saleId: string; productId: string | null }
  | { page: 'activity'; activityId: string }
  | { page: 'orders'; orderId: string | undefined }
  | { page: 'missing' };

/** Only the gateway also serves the storefront at `/sale/ID`. */
const hasPaths = homePath() !== undefined;
const root = hasPaths ? '/' : '#/';

/** A sale has a path, so that a shared link has a preview. All other pages are in the part after `#`. */
export const linkTo = {
  sales: root,
  orders: `${hasPaths ? '/' : ''}#/orders`,
  shop: (merchantId: string): string => `${hasPaths ? '/' : ''}#/?shop=${encodeURIComponent(merchantId)}`,
  sale: (saleId: string): string => `${root}sale/${saleId}`,
};

/** Shows another page without loading the storefront again. @param replaces whether "back" skips the current page */
export function goTo(link: string, replaces: boolean): void {
  history[replaces ? 'replaceState' : 'pushState'](null, '', link);
  dispatchEvent(new Event('popstate'));
}

export function routeOf({ hash, pathname, search }: Location | HTMLAnchorElement): Route {
  // Some apps add a part after `#` to a shared link.
  const place = hash.startsWith('#/') || !hasPaths ? hash.slice(1) : pathname;
  // Newsletters add a slash to a link, and chats take the full stop of the sentence into it.
  const [, page, id] = /^\/(sale|activity)\/([\w~-]{1,64})/.exec(place) ?? [];
  const productId = /[?&]product=([\w~-]+)/.exec(place + search)?.[1] ?? null;
  if (id !== undefined) return page === 'sale' ? { page, saleId: id, productId } : { page: 'activity', activityId: id };
  // Mails link to one order. Their servers may add parameters.
  const [isOrders, orderId] = /^\/orders\/?(?:\?id=([\w.~-]*[\w~-]).*)?$/.exec(place) ?? [];
  if (isOrders) return { page: 'orders', orderId };
  if (/^\/\w/.test(place)) return { page: 'missing' };
  return { page: 'sales', merchantId: new URLSearchParams(place.slice(1)).get('shop') || undefined };
}

/** Also turns `/#/sale/ID` into `/sale/ID`, because buyers share what the address bar shows. */
function currentRoute(): Route {
  const route = routeOf(location);
  const { search, hash } = location;
  if (hasPaths && route.page === 'sale')
    history.replaceState(null, '', linkTo.sale(route.saleId) + (/^#\/.*?(\?.*)/.exec(hash)?.[1] ?? search));
  else if (hasPaths && hash.startsWith('#/')) history.replaceState(null, '', root + search + hash);
  return route;
}

/** Follows a link to a page of the storefront, unless the buyer wants it in another tab. */
function follow(event: MouseEvent): void {
  const link = event.composedPath().find((target) => target instanceof HTMLAnchorElement);
  if (!link || link.target || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (link.origin !== location.origin || !/^\/($|sale\/[^?]*($|\?product=))/.test(link.pathname + link.search)) return;
  event.preventDefault();
  goTo(link.href, link.href === location.href);
}

export function useRoute(): Route {
  const [route, setRoute] = useState(currentRoute);
  // `useEffect` runs only after the first paint, and would miss a change until then.
  useLayoutEffect(() => {
    // Browsers also send this event when the part after `#` changes.
    const changed = (): void => setRoute(currentRoute());
    addEventListener('popstate', changed);
    if (hasPaths) addEventListener('click', follow);
    return () => {
      removeEventListener('popstate', changed);
      removeEventListener('click', follow);
    };
  }, []);
  return route;
}

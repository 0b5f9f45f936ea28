import { useEffect, useState } from 'preact/hooks';

/** A page of the storefront. */
export type Route =
  | { page: 'sales' }
  | { page: 'sale'; saleId: string }
  | { page: 'activity'; activityId: string }
  | { page: 'orders' };

/** Pages are in the part after `#`, so that all links load the same address, which caches can answer. */
export const linkTo = {
  sales: '#/',
  orders: '#/orders',
  sale: (saleId: string): string => `#/sale/${saleId}`,
};

function readRoute(hash: string): Route {
  const [, page, id] = /^#\/(sale|activity)\/([A-Za-z0-9._~-]{1,64})$/.exec(hash) ?? [];
  if (id !== undefined) return page === 'sale' ? { page, saleId: id } : { page: 'activity', activityId: id };
  return { page: hash === linkTo.orders ? 'orders' : 'sales' };
}

export function useRoute(): Route {
  const [hash, setHash] = useState(location.hash);
  useEffect(() => {
    const changed = (): void => setHash(location.hash);
    addEventListener('hashchange', changed);
    return () => removeEventListener('hashchange', changed);
  }, []);
  return readRoute(hash);
}

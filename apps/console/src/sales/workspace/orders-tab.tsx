import type { JSX } from 'preact';
import { addressOf, type AreaPlace } from '../../frame/place.js';
import { OrdersAndPanel, pagesOfOrders } from '../../orders/orders-page.js';
import { useOrdersTexts } from '../../orders/orders-texts.js';
import { Empty } from '../../parts/empty.js';
import { isPublished, type SaleProps } from './sale-props.js';

/** The Orders page, limited to this sale. */
export function OrdersTab({ sale, me, place }: SaleProps): JSX.Element {
  const t = useOrdersTexts();
  if (!isPublished(sale)) return <Empty next={t.noneHint}>{t.noneYet}</Empty>;
  return <OrdersAndPanel me={me} place={placeOfOrders(place, sale.id)} sale={sale} />;
}

/** The list and its orders stay in the tab. Whole pages, such as packing slips, open under Orders with the sale as a filter. */
function placeOfOrders(outer: AreaPlace, saleId: string): AreaPlace {
  const link: AreaPlace['link'] = (to, change) => {
    if (!Array.isArray(to)) return outer.link(to);
    const parts = to as readonly string[];
    if (!pagesOfOrders.includes(parts[0] ?? '')) return outer.link([saleId, 'orders', ...parts], change);
    return addressOf('orders', parts, { ...outer.query, saleId, ...change });
  };
  return { ...outer, parts: outer.parts.slice(2), link, go: (to, change) => location.assign(link(to, change)) };
}

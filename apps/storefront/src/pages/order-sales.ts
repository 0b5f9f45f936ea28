import { listSales, type Client, type Order, type Schemas } from '@floodgate/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Owner } from './shop-frame.js';
import { untilAnswered } from './poll-list.js';

export type SaleDescription = Schemas['SaleDescription'];

/** The sales of these orders or entries, by id. Caches have them. A sale that is not loaded yet, or was deleted, is missing. */
export function useSalesOf(
  client: Client,
  orders: readonly Pick<Order, 'saleId'>[] | null,
): ReadonlyMap<string, SaleDescription> {
  const [sales, setSales] = useState<ReadonlyMap<string, SaleDescription>>(new Map());
  /** By sale: stops asking for it. */
  const asked = useRef(new Map<string, () => void>());
  useEffect(() => {
    const load = (saleId: string): (() => void) =>
      untilAnswered(
        () => client.request<SaleDescription>(`/v1/sales/${saleId}/description`, { anonymous: true }),
        (response) => response.ok && setSales((known) => new Map(known).set(saleId, response.value)),
      );
    for (const { saleId } of orders ?? []) if (!asked.current.has(saleId)) asked.current.set(saleId, load(saleId));
  }, [client, orders]);
  useEffect(() => () => asked.current.forEach((stop) => stop()), []);
  return sales;
}

/** The one shop that all listed sales belong to. It stands for the storefront while no order names a shop. */
export function useListedShop(client: Client, merchantId: string | undefined, isNeeded: boolean): Owner | undefined {
  const [owner, setOwner] = useState<Owner>();
  useEffect(() => {
    if (isNeeded)
      void listSales(client, null, { merchantId }).then(
        (response) => response.ok && setOwner(ownerOf(response.value.items)),
      );
  }, [client, merchantId, isNeeded]);
  return owner;
}

/** Undefined unless all these sales are of one shop. */
export const ownerOf = (sales: readonly Owner[]): Owner | undefined =>
  new Set(sales.map((sale) => sale.merchantId)).size === 1 ? sales[0] : undefined;

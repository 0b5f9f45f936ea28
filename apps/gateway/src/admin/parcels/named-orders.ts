import { idSchema, saleOfReservation, type Actor, type PlainReason, type Refusal } from '@floodgate/contracts';
import { isRefusal, type Services } from '../../services.js';

/** The id of an order, or why a name has none. */
export type NamedOrder = { rid: string } | { error: PlainReason };

/** Finds the orders that a list names by their id, their number or the shop's reference. Ids need no request. */
export async function findOrders(
  services: Services,
  actor: Actor,
  all: readonly string[],
): Promise<NamedOrder[] | Refusal> {
  const names = [...new Set(all.filter((name) => saleOfReservation(name) === null))];
  const found = names.length === 0 ? { rids: [] } : await services.request('find-named-orders', { actor, names });
  if (isRefusal(found)) return found;
  return all.map((name) => {
    const [rid = name, other] = found.rids[names.indexOf(name)] ?? [];
    if (other !== undefined) return { error: 'order-name-ambiguous' };
    // The step itself refuses an id that is unknown.
    return idSchema.safeParse(rid).success ? { rid } : { error: 'parcel-order-unknown' };
  });
}

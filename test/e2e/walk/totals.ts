import type { CallResponse } from './caller.js';
import { readOffer, totalOf, type OrderedUnits } from './offers.js';
import type { Scene } from './purchase.js';
import type { Offer, Product, Session } from './records.js';
import { awaited, demand } from './waiting.js';
import { yuan, type World } from './world.js';

export const totalRule = 'no order costs more than its buyer accepted';

type Money = ReturnType<typeof yuan>;

/** A response, and both amounts if the platform has refused the total, at once or later. */
type Outcome = CallResponse & { priceChanged?: { total: Money; maxTotal: Money } };

/**
 * A buyer asks for units, and accepts the new total if the price has changed. Returns the last response, and the offer with the total
 * that the buyer has accepted.
 */
export async function askWithTotal(
  scene: Scene,
  session: Session,
  wanted: ReadonlyMap<Product, number>,
  send: (maxTotal: Money | undefined) => Promise<Outcome>,
): Promise<{ response: CallResponse; offer: Offer }> {
  const offer = await readOffer(scene, session);
  const units = [...wanted].map(([product, quantity]) => ({
    product,
    itemId: session.itemIds.get(product)!,
    quantity,
  }));
  let maxTotal = firstTotal(scene, session, units, offer);
  let wasReleased = false;
  return scene.caller.until(async () => {
    const response = await send(maxTotal === undefined ? undefined : yuan(maxTotal));
    const change = response.body.code === 'PRICE_CHANGED' ? response.body : response.priceChanged;
    const detail = `${maxTotal} was accepted: ${JSON.stringify(change ?? response.body)}`;
    // Redis learns of a released reservation a moment later.
    awaited(!wasReleased || response.body.code !== 'LIMIT_REACHED', 'a changed price counts for no limit', detail);
    if (change) {
      const isHigher = change.maxTotal.amount === maxTotal && change.total.amount > change.maxTotal.amount;
      demand(isHigher, 'only a higher total is refused', detail);
      maxTotal = change.total.amount;
      wasReleased ||= response.isAccepted;
    }
    awaited(!change, 'a buyer who accepts the new total can go on', detail);
    return { response, offer: { ...offer, maxTotal } };
  });
}

/** Buyers take turns: most name what the page shows, some have an older page or a lower limit, and some use a program without totals. */
function firstTotal(world: World, { changes }: Session, units: OrderedUnits, offer: Offer): number | undefined {
  const shown = totalOf(world, units, offer);
  const oldest = totalOf(world, units, changes[0]?.before ?? offer);
  const totals = [shown, oldest, undefined, shown, oldest, Math.max(0, shown - 1)];
  return totals[world.records.clicks++ % totals.length];
}

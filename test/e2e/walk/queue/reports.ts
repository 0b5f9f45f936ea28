import { awaited, same } from '../waiting.js';
import { unitsOf, type Buyer, type Order, type QueueRecords } from './queue-records.js';
import { asAccount, type QueueScene } from './queue-scene.js';

const winsOf = ({ orders }: QueueRecords): Order[] => orders.filter(({ modelled }) => modelled.entry);

/** How many people have entered for the item, or for any if none is given. */
function entrantsOf(records: QueueRecords, itemId?: string): number {
  const winners = winsOf(records)
    .filter(({ modelled }) => itemId === undefined || modelled.entry!.items.some((item) => item.itemId === itemId))
    .map(({ modelled }) => modelled.person);
  return new Set([...records.model.unservedFor(itemId), ...winners]).size;
}

/** The merchant reads the sale's summary. */
export async function compareOverview({ caller, cast, records, saleId }: QueueScene): Promise<void> {
  const overview = await caller.read(cast.merchant, 'getSaleOverview', { at: [saleId] });
  for (const { itemId, title } of records.items) {
    const isItem = (item: { itemId: string }): boolean => item.itemId === itemId;
    const units = (outcome: string): number =>
      unitsOf(
        records.orders.filter((order) => outcomeOf(order) === outcome).flatMap(({ items }) => items.filter(isItem)),
      );
    const { length } = records.model.waitingFor(itemId);
    const { entered, waiting, awaitingPayment, paid, expired, left } = overview.items.find(isItem);
    same(
      'the summary has the figures of the model',
      title,
      { entered, waiting, awaitingPayment, paid, expired, left },
      {
        entered: entrantsOf(records, itemId),
        waiting: length,
        awaitingPayment: units('awaiting-payment'),
        paid: units('purchased'),
        expired: units('expired'),
        left: records.model.freeUnits(itemId),
      },
    );
  }
  same(
    'the summary counts a cart once',
    saleId,
    overview.total.waiting,
    records.waiting.filter(({ exclusion }) => !exclusion).length,
  );
  same('everyone who entered counts once, even if excluded', saleId, overview.total.entered, entrantsOf(records));
}

/** Support, the merchant and the buyer all ask what became of the buyer's entry. */
export async function compareReason({ caller, cast, records, saleId }: QueueScene, buyer: Buyer): Promise<void> {
  const { entries = [] } = await caller.read(cast.operator, 'tellPerson', { at: [buyer.account], query: { saleId } });
  const reason = entries[0]?.reason;
  const expected = reasonsOf(records, buyer);
  awaited(
    expected.includes(reason),
    'support sees the reason of the model',
    `${buyer.name}: ${reason}, not ${expected.join(' or ')}`,
  );
  const { items } = await caller.must(cast.merchant, 'lookUpEntrant', {
    at: [saleId],
    body: { accountId: buyer.account },
  });
  same('the merchant sees the same reason', buyer.name, items[0].entries?.[0]?.reason, reason);
  if (!reason) return;
  const { entry } = await caller.read(asAccount(buyer), 'explainPlace', { at: [saleId] });
  same("the buyer's own explanation agrees", buyer.name, entry?.reason, reason);
}

const outcomeOf = ({ ending, modelled }: Order): string =>
  ending ?? (modelled.state === 'paid' ? 'purchased' : 'awaiting-payment');

/**
 * There is one reason, except that the model doesn't say which check a buyer failed. A failed check can also leave a cart short of
 * units at its next turn, and then both reasons are true.
 */
export function reasonsOf(records: QueueRecords, buyer: Buyer): (string | null | undefined)[] {
  if (buyer.departure) return [buyer.departure === 'left' ? 'left' : undefined];
  if (!records.waiting.includes(buyer)) {
    const win = winsOf(records).findLast(({ person }) => person === buyer.account);
    return [win && outcomeOf(win)];
  }
  const obstacle = records.model.explain(buyer.account);
  const checks = buyer.wasBlocked ? ['buyer-blocked', 'limit-reached'] : ['limit-reached'];
  if (obstacle === 'ineligible') return checks;
  const isShort = obstacle === 'not-enough-units' || obstacle === 'sold-out';
  if (isShort && records.model.hasLostTurn(buyer.account)) return [obstacle, ...checks];
  return [obstacle === 'price-changed' && !records.needsNewPrice(buyer) ? 'missed-at-higher-price' : obstacle];
}

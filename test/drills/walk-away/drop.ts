import { defaultTerms } from '@floodgate/contracts';
import { createHmac } from 'node:crypto';
import type { ItemQuantity } from '@floodgate/contracts';
import { fewAtOnce } from '../../../libs/platform/src/support/few-at-once.js';
import { Chance, cumulate } from '../../../tools/scenario/src/plan/random.js';
import { QueueModel } from '../../integration/queue/queue-model.js';
import { expectStatus, untilServed, type Api } from '../../support/api.js';
import { inTime } from '../../support/in-time.js';

/** A day passes in a minute. */
const compressed = (ms: number): number => ms / 1_440;
const hourMs = compressed(3_600_000);
const drawSeconds = 2;
const pairs = [6, 10, 15, 19, 19, 15, 10, 6];
const demand = cumulate([5, 8, 12, 20, 22, 17, 10, 6]);
const euros = (amount: number) => ({ amount, currency: 'EUR' });

const { limits, paymentWindowSeconds, winnersWindowSeconds, afterDecline, recipient } = defaultTerms(
  { type: 'queue', payment: 'online', kind: 'goods' },
  { saved: {}, hasOwnCheckout: false, notifiesWinners: true },
);
export const winnersWindowMs = compressed(winnersWindowSeconds! * 1_000);

export interface Fan {
  readonly account: string;
  readonly size: number;
  /** The others close the page, and act only on their email. */
  readonly isWatching: boolean;
  /** `too-late`: tries once the order has expired. */
  readonly pays: 'in-time' | 'too-late' | 'never';
  readonly reactionMs: number;
}

export interface Drop {
  readonly id: string;
  readonly opensAtMs: number;
  readonly stock: readonly ItemQuantity[];
  readonly pseudonyms: ReadonlyMap<string, string>;
}

const chance = new Chance(1);
export const fans: readonly Fan[] = Array.from({ length: 1_000 }, (_, nth) => {
  const isWatching = nth % 2 === 0;
  const willing = !isWatching && chance.happens(`late ${nth}`, 0.2) ? 'too-late' : 'in-time';
  const hours = isWatching ? 0.02 : [0.1, 0.75, 2, 5][chance.choose(`reaction ${nth}`, cumulate([1, 1, 1, 1]))]!;
  return {
    account: `fan-${nth}@buyers.example`,
    size: chance.choose(`size ${nth}`, demand),
    isWatching,
    pays: nth % 40 < 6 ? 'never' : willing,
    reactionMs: hours * hourMs,
  };
});

/** Creates a one-hour sale as the console's wizard would, and has every fan join before its draw. */
export async function announceDrop(api: Api): Promise<Drop> {
  expectStatus(200, await api.admin('operator', 'PUT', '/switches/line.draw-seconds', { value: drawSeconds }));
  const sizes = pairs.map((quota, size) => ({
    title: undefined,
    product: 'Runner',
    options: [{ name: 'Size', value: String(38 + size) }],
    price: euros(17_900),
    taxRate: 19,
    quota,
  }));
  let tooLate: string | undefined;
  return inTime(async (drawAtMs) => {
    if (tooLate) expectStatus(200, await api.admin('operator', 'POST', `/sales/${tooLate}/withdraw`));
    const opensAtMs = drawAtMs + drawSeconds * 1_000;
    const { id, items } = await api.armedSale(sizes, {
      title: 'Runner',
      // The defaults, without the bot check: a thousand puzzles would use up the time that the fans have to join.
      ...{ limits, afterDecline, recipient },
      opensAt: new Date(opensAtMs).toISOString(),
      closesAt: new Date(opensAtMs + hourMs).toISOString(),
      paymentWindowSeconds: Math.ceil(compressed(paymentWindowSeconds!)),
      winnersWindowSeconds: winnersWindowMs / 1_000,
      shipping: { fee: euros(690), countries: ['DE'] },
    });
    tooLate = id;
    const entered = await fewAtOnce(fans, async ({ account, size }) => {
      const request = { token: api.as(account, 'buyer'), body: { items: [{ itemId: items[size]!.id, quantity: 1 }] } };
      const entry = expectStatus(200, await untilServed(() => api.call('PUT', `/v1/sales/${id}/queue-entry`, request)));
      return [account, entry.pseudonym] as const;
    });
    const stock = items.map((item, size) => ({ itemId: item.id, quantity: pairs[size]! }));
    return { id, opensAtMs, stock, pseudonyms: new Map(entered) };
  }, 30_000);
}

/** Plays the drop on the reference model, without outages. The ranks come from the draw's published key. */
export function modelOf({ stock, pseudonyms }: Drop, drawKey: string): QueueModel {
  const model = new QueueModel({ winnersWindowMs });
  const key = Buffer.from(drawKey, 'hex');
  for (const { account, size } of fans) model.enter(account, { items: [{ itemId: stock[size]!.itemId, quantity: 1 }] });
  model.draw((person) => BigInt(`0x${createHmac('sha256', key).update(pseudonyms.get(person)!).digest('hex')}`));
  model.addUnits(stock);
  model.change({ isSelling: true });
  for (; model.unpaid.length > 0; model.passTime(winnersWindowMs))
    for (const order of model.unpaid) if (fanOf(order.person).pays === 'in-time') model.pay(order);
  return model;
}

export const fanOf = (person: string): Fan => fans.find(({ account }) => account === person)!;

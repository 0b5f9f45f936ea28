import type { Schema, TimelineView } from '@floodgate/contracts';
import type { Call } from '../command/command.js';
import { Failure } from '../failure.js';

type Act = Schema<'OrderAct'>;
type Event = TimelineView['events'][number];

const texts: Record<Act['kind'], string> = {
  'deadline-extended': 'the deadline was extended',
  'checkout-started': "the order was held for the shop's checkout",
  'recipient-changed': 'staff changed the address or contact details',
  'household-released': 'the order was released after a household review',
  'parcel-step-undone': 'the last shipping step was undone',
  'codes-redeemed': 'voucher codes were redeemed',
  'codes-replaced': 'voucher codes were replaced',
  'email-resent': 'an email was sent again',
  'goods-abandoned': "the delivery was dropped to erase the buyer's data",
};

const textOf = ({ kind, payBy, codes }: Act): string =>
  `${texts[kind]}${payBy ? `; to be paid by ${payBy}` : ''}${codes === undefined ? '' : `: ${codes}`}`;

/** Adds what staff did to each order, which only the audit log knows. The orders keep their sequence. */
export async function withActs(gateway: Call['gateway'], events: readonly Event[]): Promise<Event[]> {
  const all = [...events];
  for (const id of new Set(events.flatMap(({ orderId }) => orderId ?? []))) {
    const { saleId } = events.find(({ orderId }) => orderId === id)!;
    for (const { at, text } of await actsOn(gateway, id)) {
      const later = all.findIndex((event) => event.orderId === id && at !== null && event.at !== null && event.at > at);
      const end = all.findLastIndex(({ orderId }) => orderId === id) + 1;
      all.splice(later === -1 ? end : later, 0, { at, saleId, orderId: id, text });
    }
  }
  return all;
}

/** A failure must not hide the rest of the timeline. */
async function actsOn(gateway: Call['gateway'], id: string): Promise<Pick<Event, 'at' | 'text'>[]> {
  try {
    const { items } = await gateway.call('listOrderActs', { path: { id } });
    return items.map((act) => ({ at: act.at, text: textOf(act) }));
  } catch (error) {
    if (error instanceof Failure) return [{ at: null, text: `staff actions may be missing: ${error.message}` }];
    throw error;
  }
}

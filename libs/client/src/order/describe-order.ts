import { formatMoney, formatTime } from '../texts/format.js';
import type { BuyerLanguage } from '../texts/buyer-language.js';
import type { Money } from '../types.js';
import { isWithdrawnFrom, type OrderFacts, type OrderStatus } from './order-status.js';
import { orderTexts } from './order-texts.js';
import { orderTitle, type OrderTitle } from './order-title.js';
import { refundText, reservationTexts } from './reservation-texts.js';
import { trackingUrl } from './tracking-url.js';

export interface OrderDescription extends OrderTitle {
  /** Sentences for below the title. They can contain texts of the merchant. */
  details: string[];
  /** The details that lead somewhere: each parcel of a known carrier has its tracking page. */
  links: { text: string; url: string }[];
  /** How much money goes back, and when it arrives. Null: none. */
  refund: string | null;
}

/** How times and amounts are written. */
export interface Formats {
  time: (time: string, language: BuyerLanguage) => string;
  money: (amount: Money, language: BuyerLanguage) => string;
}

/**
 * Says what the state of an order means for its buyer. All pages and mails use it, so that they agree.
 * @param formats by default those of the browser
 */
export function describeOrder(
  facts: OrderFacts,
  language: BuyerLanguage,
  formats: Formats = { time: formatTime, money: formatMoney },
): OrderDescription {
  const t = orderTexts(language);
  const { status, title } = orderTitle(facts, language);
  const isKept = facts.saleWithdrawn && keptAfterWithdrawal.includes(status);
  const isCalledOff = isWithdrawnFrom(facts) && beforeDelivery.includes(status);
  const details = isCalledOff ? [] : [...detailsOf(status, facts, language, formats), isKept && t.kept];
  return {
    status,
    title,
    details: [...new Set(details)].filter((text) => typeof text === 'string'),
    links: (facts.parcels ?? []).flatMap((parcel) => {
      const text = trackingText(parcel, status, language);
      const url = trackingUrl(parcel.carrier, parcel.trackingNumber);
      return text && url && details.includes(text) ? [{ text, url }] : [];
    }),
    refund: facts.refund ? refundText(facts.refund, language) : null,
  };
}

/** The details of these statuses promise a delivery. */
const beforeDelivery: OrderStatus[] = ['paid', 'partly-refunded', 'codes-ready', 'to-collect', 'packed'];
const keptAfterWithdrawal: OrderStatus[] = ['codes-ready', 'shipped', 'delivered', 'collected', 'fulfilled'];

/** Entries that are no texts do not apply to this order. */
function detailsOf(
  status: OrderStatus,
  { state, reason, cause = '', amount, payBy, handedOverAt, lines = [], parcels = [], notes = [] }: OrderFacts,
  language: BuyerLanguage,
  { time, money }: Formats,
): (string | false | null | undefined)[] {
  const t = orderTexts(language);
  const { hints, reasons, payThere } = reservationTexts(language);
  switch (status) {
    case 'ended':
    case 'refunded':
      // A shop's server cancels an order whose payment has failed in its checkout.
      if (cause === 'payment-declined') return [reasons[cause]];
      return [t.causes[cause] ?? (reason && reasons[reason])];
    case 'to-collect':
      return [
        payBy ? t.collectBy(time(payBy, language)) : null,
        state === 'ORDERED' && payThere(amount ? money(amount, language) : null),
        ...notes.map((note) => note && t.place(note)),
      ];
    case 'collected':
      return [handedOverAt && t.collectedAt(time(handedOverAt, language))];
    case 'packed':
    case 'shipped':
    case 'delivered':
      return parcels.map((parcel) => trackingText(parcel, status, language));
    case 'paid':
    case 'partly-refunded':
    case 'codes-ready':
      return [
        state === 'PAID' && lines.some(({ kind }) => kind === 'voucher') && t.codesFollow,
        lines.some(({ kind, owed }) => kind === 'goods' && owed > 0) && t.preparing,
        ...notes,
      ];
    default:
      return [hints[status] ?? t.hints[status]];
  }
}

function trackingText(
  { state, carrier, trackingNumber }: NonNullable<OrderFacts['parcels']>[number],
  status: OrderStatus,
  language: BuyerLanguage,
): string | null {
  const t = orderTexts(language);
  const tracking = [carrier, trackingNumber].filter(Boolean).join(' ');
  return tracking === '' ? null : t.tracking(tracking, state === status ? null : t.parcels[state]);
}

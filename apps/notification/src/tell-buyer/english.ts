import type { EndCause, ReleaseReason } from '@floodgate/contracts';
import type { LetterTexts } from './letter-texts.js';

const reasons: Record<ReleaseReason, string> = {
  'payment-timeout': 'The time to pay is over, so your reservation has ended. You do not pay anything.',
  'payment-declined': 'Your payment was declined, so your reservation has ended. You do not pay anything.',
  'cancelled-by-buyer': 'You cancelled your reservation. You do not pay anything.',
  'out-of-inventory': 'We are sorry: less was in stock than we had offered, so we could not keep your order.',
  'order-rejected':
    'We are sorry: your order did not fit into what was left, or into the limits of the sale. You do not pay anything.',
  'sale-withdrawn': 'We are sorry: the shop called this sale off, so your order has ended.',
};
/** These say more than the order's reason. */
const causes: Partial<Record<string, string>> = {
  'cancelled-by-staff': 'The shop cancelled your reservation. You do not pay anything.',
  'cancelled-by-partner': 'Your order was cancelled on the platform where you placed it.',
  'not-collected': 'Your order was not collected in time, so it has ended. You do not pay anything.',
  'units-missing': 'We are sorry: some items were missing. You have got the others as a new order.',
  'codes-missing': 'We are sorry: no voucher code was left, so we could not keep your order.',
  'refunded-by-staff': 'The shop has refunded your order, so it has ended.',
  'refunded-by-shop': 'The shop has refunded your order, so it has ended.',
  'refunded-at-provider': 'Your payment was reversed by the shop or by your bank, so your order has ended.',
  'refunded-by-partner': 'Your order was refunded on the platform where you placed it, so it has ended.',
  refunded: 'Your order has ended.',
} satisfies Record<Exclude<EndCause, ReleaseReason>, string>;
const untilItArrives = 'Depending on your bank, it takes up to 10 working days until you see it on your account.';

export const english: LetterTexts = {
  letters: {
    created: ({ amount, payBy, isFree, isPickup }) => ({
      heading: 'Reserved for you',
      sentences: [
        isFree || payBy === null
          ? 'There is nothing to pay.'
          : isPickup
            ? `Please collect it by ${payBy}, and pay ${amount} there. Until then, it is yours.`
            : `Please pay ${amount} by ${payBy}. Until then, it is yours.`,
      ],
    }),
    paid: ({ amount, isFree, isPickup, payBy }) => ({
      heading: isFree ? 'It is yours' : 'Thank you for your payment',
      sentences: [
        isFree ? 'There is nothing to pay.' : `We have received ${amount}. It is yours.`,
        ...(isFree && isPickup && payBy ? [`Please collect it by ${payBy}.`] : []),
      ],
    }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) =>
      handedOver
        ? {
            heading: 'You have your order',
            sentences: [`Thank you for coming.${isFree ? '' : ` You have paid ${amount}.`}`],
          }
        : {
            heading: 'Here are your codes',
            sentences: [
              'Your order has been handed over.',
              'Only you can see the codes, on the page of your order. So they are safe even if others read this mail.',
            ],
          },
    kept: () => ({
      heading: 'The shop called this sale off',
      sentences: [
        'Your order had been handed over before. You keep what you have received, and your payment is not refunded automatically.',
        'If it was for an event that does not take place, please ask the shop for your money.',
      ],
    }),
    shipped: () => ({
      heading: 'Your order is on its way',
      sentences: ['The shop has handed your parcel over for delivery.'],
    }),
    delivered: () => ({
      heading: 'Your order has arrived',
      sentences: ['Your parcel was delivered. If you have not got it, please ask the shop.'],
    }),
    replaced: ({ order: { replacedBy } }) => ({
      heading: 'Your late payment was in time after all',
      sentences: [
        'Your payment came after the time to pay, but there was still enough for you.',
        replacedBy === undefined ? 'It has bought you a new order.' : `It has bought you a new order: ${replacedBy}`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: 'You get your payment back',
      sentences: [`Your payment of ${returned} came too late or twice, so we are sending it back. ${untilItArrives}`],
    }),
    'part-refunded': ({ order: { part }, returned, returnedInAll, at }) => ({
      heading: 'You get a part of your money back',
      sentences: [
        `We sent ${returned} back on ${at}. ${part?.items ? 'It is for some of your items; the others stay yours.' : 'Your order stays as it is.'} ${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`With this, you have got ${returnedInAll} back.`]),
      ],
    }),
    closed: ({ order: { reason, cause = '', refunded, paidBack, amount: price }, returned, returnedInAll, at }) => {
      const why = causes[cause] ?? (reason === null || paidBack ? 'Your order has ended.' : reasons[reason]);
      if (price > 0 && (refunded || paidBack))
        return {
          heading: 'You get your money back',
          sentences: [
            why,
            `We sent ${returned} back on ${at}. ${untilItArrives}`,
            ...(returnedInAll === null ? [] : [`With the earlier refunds, you have got all ${returnedInAll} back.`]),
          ],
        };
      return { heading: 'Your reservation has ended', sentences: [why] };
    },
  },
  saleLetters: {
    moved: ({ opensAt, told }) => ({
      heading: 'The sale opens at another time',
      sentences: [`It opens on ${opensAt}, and not on ${told}.`, 'You keep your place in the line.'],
    }),
    'called-off': ({ told }) => ({
      heading: 'The shop called this sale off',
      sentences: [`It will not open on ${told}. You do not have to do anything.`],
    }),
  },
  goods: (quantity, title) => `${quantity} × ${title}`,
  names: {
    sale: 'Sale',
    amount: 'Amount',
    order: 'Order',
    to: 'To',
    carrier: 'Carrier',
    trackingNumber: 'Tracking number',
  },
  buttons: { pay: 'Pay now', codes: 'Show my codes', order: 'See my order' },
  noLink: 'You find your order in the shop, under your orders.',
  show: 'Show this when you collect your order:',
};

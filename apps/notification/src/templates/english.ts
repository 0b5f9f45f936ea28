import type { MailTexts } from './mail-texts.js';

const untilItArrives = 'Depending on your bank, it takes up to 10 working days until you see it on your account.';
const parts = {
  amount: 'Your order stays as it is.',
  items: 'It is for some of your items; the others stay yours.',
  allItems: 'It is for your items, without the shipping fee.',
  shipping: 'It is for the shipping fee. Your order stays as it is.',
  itemsAndShipping: 'It is for some of your items and the shipping fee.',
};

export const english: MailTexts = {
  letters: {
    created: ({ amount, payBy, isFree, isPickup }) => ({
      sentences:
        isFree || payBy === null
          ? ['There is nothing to pay.']
          : isPickup
            ? []
            : [`Please pay ${amount} by ${payBy}. Until then, it is yours.`],
    }),
    paid: ({ amount, isFree }) => ({
      sentences: [isFree ? 'There is nothing to pay.' : `Thank you for your order. We have received ${amount}.`],
    }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) => ({
      sentences: [
        handedOver
          ? `Thank you for coming.${isFree ? '' : ` You have paid ${amount}.`}`
          : 'Only you can see the codes, on the page of your order. So they are safe even if others read this mail.',
      ],
    }),
    kept: () => ({
      heading: 'We have cancelled this sale',
      sentences: [
        'Your order had been handed over before. You keep what you have received, and your payment is not refunded automatically.',
        'If it was for an event that does not take place, please contact us about a refund.',
      ],
    }),
    'address-missing': () => ({
      sentences: ['Thank you for your order. Please enter your delivery address on its page.'],
    }),
    shipped: () => ({
      sentences: ['We have handed your parcel over for delivery.'],
    }),
    delivered: () => ({
      sentences: ['Your parcel was delivered. If you have not received it, please contact us.'],
    }),
    replaced: ({ replacedBy }) => ({
      heading: 'Your late payment was in time after all',
      sentences: [
        'Your payment came after the time to pay, but there was still enough for you.',
        replacedBy === null ? 'It has bought you a new order.' : `It has bought you a new order: ${replacedBy}`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: 'You get your payment back',
      sentences: [`Your payment of ${returned} came too late or twice, so we are sending it back. ${untilItArrives}`],
    }),
    'part-refunded': ({ partFor, returned, returnedInAll, at }) => ({
      sentences: [
        `We sent ${returned} back on ${at}. ${parts[partFor]} ${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`With this, you have got ${returnedInAll} back.`]),
      ],
    }),
    closed: ({ isRefunded, returned, returnedInAll, at }) => ({
      sentences: isRefunded
        ? [
            `We sent ${returned} back on ${at}. ${untilItArrives}`,
            ...(returnedInAll === null ? [] : [`With the earlier refunds, you have got all ${returnedInAll} back.`]),
          ]
        : [],
    }),
  },
  saleLetters: {
    moved: ({ opensAt, told }) => ({
      heading: 'The sale opens at another time',
      sentences: [`It opens on ${opensAt}, and not on ${told}.`, 'You keep your place in the line.'],
    }),
    'called-off': ({ told }) => ({
      heading: 'We have cancelled this sale',
      sentences: [`It will not open on ${told}. You do not have to do anything.`],
    }),
  },
  goods: (quantity, title) => `${quantity} × ${title}`,
  names: { sale: 'Sale', order: 'Order', orderedOn: 'Ordered on' },
  bill: {
    ordered: 'Order summary',
    refund: 'What was refunded',
    subtotal: 'Subtotal',
    total: 'Total',
    refunded: 'Refunded',
    refundedBefore: 'Refunded earlier',
    each: (price) => `${price} each`,
    inclTax: 'Prices include VAT.',
  },
  buttons: {
    pay: 'Pay now',
    address: 'Enter my address',
    codes: 'Show my codes',
    order: 'See my order',
    sale: 'Go to the sale',
  },
  noLink: 'You find your order in the shop, under your orders.',
  show: 'Show this when you collect your order:',
};

import type { MailTexts } from './mail-texts.js';

const untilItArrives = 'Depending on your bank, it can take up to 10 business days to appear in your account.';
const parts = {
  amount: 'Your order is otherwise unchanged.',
  items: 'This covers some of your items. The rest of your order is unchanged.',
  allItems: 'This covers your items, but not shipping.',
  shipping: 'This covers shipping. Your order is otherwise unchanged.',
  itemsAndShipping: 'This covers shipping and some of your items.',
};

export const english: MailTexts = {
  letters: {
    created: ({ amount, payBy, isFree, isPickup }) => ({
      sentences:
        isFree || payBy === null
          ? ['No payment is needed.']
          : isPickup
            ? []
            : [`Your order is reserved. Pay ${amount} by ${payBy} to keep it.`],
    }),
    'payment-due': ({ amount, payBy, isPickup }) => ({
      heading: 'Your order expires soon',
      sentences: isPickup
        ? ['You haven’t picked up your order yet.']
        : [`Your order is still reserved. Pay ${amount} by ${payBy}, or it will be cancelled.`],
    }),
    extended: ({ amount, payBy }) => ({
      heading: 'You have more time',
      sentences: [`We’ve extended your deadline. Pay ${amount} by ${payBy} to keep your order.`],
    }),
    paid: ({ amount, isFree }) => ({
      sentences: [
        isFree ? 'No payment is needed.' : `Thank you for your order! We’ve received your payment of ${amount}.`,
      ],
    }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) => ({
      sentences: [
        handedOver
          ? `Thanks for stopping by!${isFree ? '' : ` You paid ${amount}.`}`
          : 'Your codes are on your order page. To keep them safe, we don’t send them by email.',
      ],
    }),
    kept: () => ({
      heading: 'Sale cancelled, but you keep your order',
      sentences: [
        'We cancelled this sale after your order was fulfilled. It’s yours to keep and won’t be refunded automatically.',
        'If it was for an event that is no longer taking place, please contact us about a refund.',
      ],
    }),
    'address-missing': () => ({
      sentences: ['Thank you for your order! Add your shipping address so we can send it to you.'],
    }),
    shipped: () => ({
      sentences: ['Your package is now with the carrier.'],
    }),
    delivered: () => ({
      sentences: ['Your package has been delivered. If you can’t find it, please contact us.'],
    }),
    replaced: ({ replacedBy }) => ({
      heading: 'You got it after all',
      sentences: [
        'Your payment arrived after the deadline, but your items were still in stock.',
        replacedBy === null
          ? 'We’ve placed a new order for you, and it’s already paid.'
          : `We’ve placed a new order for you (${replacedBy}), and it’s already paid.`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: 'We’re refunding a late or duplicate payment',
      sentences: [
        `Your payment of ${returned} arrived after the deadline or was a duplicate, so we’re refunding it. ${untilItArrives}`,
      ],
    }),
    'part-refunded': ({ partFor, returned, returnedInAll, at }) => ({
      sentences: [
        `We refunded ${returned} on ${at}. ${parts[partFor]} ${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`Your refunds now total ${returnedInAll}.`]),
      ],
    }),
    closed: ({ isRefunded, returned, returnedInAll, at }) => ({
      sentences: isRefunded
        ? [
            `We refunded ${returned} on ${at}. ${untilItArrives}`,
            ...(returnedInAll === null
              ? []
              : [`Including earlier refunds, we’ve now refunded the full ${returnedInAll}.`]),
          ]
        : [],
    }),
  },
  saleLetters: {
    moved: ({ opensAt, told }) => ({
      heading: 'The opening time has changed',
      sentences: [`The sale now opens on ${opensAt}, instead of ${told}.`, 'You keep your position in the queue.'],
    }),
    'called-off': ({ told }) => ({
      heading: 'Sale cancelled',
      sentences: [`Sorry, the sale planned for ${told} won’t go ahead. There’s nothing you need to do.`],
    }),
  },
  deadlines: {
    pay: (outcome, time) => `${outcome}! Pay by ${time}`,
    collect: (outcome, time) => `${outcome}! Pick up by ${time}`,
  },
  goods: (quantity, title) => `${quantity} × ${title}`,
  names: { sale: 'Sale', order: 'Order', orderedOn: 'Ordered on' },
  bill: {
    ordered: 'Order summary',
    refund: 'Refund summary',
    subtotal: 'Subtotal',
    total: 'Total',
    refunded: 'Refunded',
    refundedBefore: 'Previously refunded',
    each: (price) => `${price} each`,
    inclTax: 'Prices include VAT.',
  },
  buttons: {
    pay: 'Pay now',
    address: 'Add shipping address',
    codes: 'View codes',
    order: 'View order',
    sale: 'Go to the sale',
  },
  mayDecline: 'No longer want it? To decline, cancel it on your order page.',
  chargedBack: (amount) =>
    `Following your dispute, your bank charged back ${amount}. Please contact your bank with any questions about this amount.`,
  noLink: 'You can find this order in the shop, under your orders.',
  payInShop: "To pay, go to the shop's own checkout.",
  show: 'Show this code at pickup:',
};

import { formatCount } from '@floodgate/client';

const many =
  (word: string) =>
  (count: number): string =>
    `${formatCount(count)} ${word}${count === 1 ? '' : 's'}`;

/** The words of the pages. Those for refusals and states of orders come with the client. */
export const english = {
  language: 'Language',
  sales: 'Sales',
  myOrders: 'My orders',
  skip: 'Skip to the content',
  loading: 'Loading…',
  more: 'Show more',
  retry: 'Try again',
  outdated: 'This may be out of date:',
  notLoaded: 'A part of this page has not loaded yet. We keep trying.',
  reload: 'Reload',

  /** Links of the shop. */
  imprint: 'Legal notice',
  returns: 'Returns',
  privacy: 'Privacy',
  shopTerms: 'Terms',

  offline: 'You are offline. This page continues by itself as soon as you are connected again.',

  inclTax: 'incl. VAT',
  plusShipping: 'plus shipping',
  /** Before a crossed-out price. The shop chooses one. */
  listPrices: { 'list-price': 'List price', rrp: 'RRP', 'lowest-30-days': '30-day lowest price' },
  /** Instead of a price of 0. */
  free: 'Free',
  fromPrice: (price: string) => `from ${price}`,
  phases: {
    upcoming: 'Coming up',
    open: 'Open now',
    'sold-out': 'Sold out',
    paused: 'Paused',
    ended: 'Ended',
  },
  opensIn: 'Opens in',
  endsIn: 'Ends in',
  opensAt: (time: string) => `Opens ${time}`,
  endedAt: (time: string) => `Ended ${time}`,
  /** A length of time in a sentence. */
  units: { hours: many('hour'), minutes: many('minute'), seconds: many('second') },

  remind: 'Add to calendar',
  withdrawn:
    'The shop called this sale off. Paid orders that were not delivered yet are refunded. What you have received stays yours, without a refund.',
  /** Instead of "sold out", if the sale releases more units. */
  moreAt: (time: string) => `More at ${time}`,
  /** In an activity with several sessions. */
  oneSession: 'You can buy in one of the sessions',
  perAccount: (limit: number) => `Up to ${limit} per customer`,
  payWithin: (duration: string) => `Pay within ${duration}`,

  shipping: {
    freeShipping: 'Free shipping',
    fee: (amount: string) => `Shipping: ${amount} per order`,
    freeFrom: (amount: string) => `Free shipping from ${amount}`,
    only: (countries: string) => `Ships only to ${countries}`,
    many: (count: number) => `Ships to ${count} countries`,
  },

  reminder: {
    waiting: 'We will email you before the sale opens.',
    sent: 'Reminder sent. We will email you if the time changes.',
    failed: 'We could not deliver the reminder to your email address.',
    remind: 'Remind me',
    cancel: 'Cancel reminder',
    logIn: 'Log in, and we will email you before the sale opens.',
    noAddress: 'Your account has no email address that we can write to.',
    tooLate: 'Reminders are no longer available for this sale.',
  },

  find: 'Find an item',
  found: (items: number) => `${items} ${items === 1 ? 'item' : 'items'}`,
  left: (count: number) => `${formatCount(count)} left`,
  fewLeft: (count: number) => `Only ${count} left`,
  soldOut: 'Sold out',
  details: 'Details',
  aboutSale: 'About this sale',
  sizeGuide: 'Size guide',
  /** The option is the merchant's word, such as "Size". */
  pickFirst: (option: string) => `${option}: please choose`,
  pictures: (item: string) => `Pictures of ${item}`,
  picture: (number: number) => `Picture ${number}`,
  enlarge: 'Enlarge the picture',
  /** Of a combination of options that does not exist. */
  unavailable: 'Unavailable',
  discount: (percent: number) => `−${percent}%`,
  pieces: (count: number) => `Qty ${count}`,
  select: 'Select',
  unpaid: (count: number) => `${count} may come back`,
  quantity: (item: string) => `Quantity of ${item}`,
  buy: 'Buy',
  buyItem: (item: string) => `Buy ${item}`,
  buying: 'Reserving…',
  notYet: 'Not open yet',
  limitReached: 'Limit reached',
  /** Why a buyer cannot buy more. */
  atLimit: (limit: number) =>
    limit === 1 ? 'You have yours: one per customer.' : `You have your ${limit}: that is the most per customer.`,

  repeated: 'This is already reserved for you. To get more, choose another quantity, or pay first.',

  choose: (item: string) => `Select ${item}`,
  /** On the button that joins the queue. */
  reserveLater: { opening: 'Reserve at the opening', turn: 'Reserve at my turn' },
  /** On the button of an item that the buyer has asked for, and that a guest has. */
  requested: 'Requested',
  selected: 'Selected',
  changeTo: (variant: string) => `Change to ${variant}`,
  chooseAnother: 'Choose another',
  remove: 'Remove',

  /** On the button of a sold-out item. */
  wish: 'Join the waitlist',
  wishing: 'One moment…',

  /** Beside the clock, and in the title of the tab. */
  tabAhead: (count: number) => `${formatCount(count)} ahead of you`,

  payIn: 'Time left to pay',
  payBy: (time: string) => `Pay by ${time}`,
  pay: (amount: string) => `Pay ${amount}`,
  /** For shops with terms: the law of the EU wants a button to say that the order costs money. */
  orderAndPay: (amount: string) => `Order and pay ${amount}`,
  orderToPay: 'Order with obligation to pay',
  paying: 'Opening the payment…',
  /** Instead of `pay`, if the shop's page takes the payment. */
  checkout: 'To the checkout',
  cancel: 'Cancel',
  cancelling: 'Cancelling…',
  keep: 'Keep it',
  toSale: 'To the sale',

  order: (number: string) => `Order ${number}`,

  logOut: 'Log out',
  logInToBuy: 'Log in to buy.',
  logIn: 'Log in',
  logInForTurn: 'Log in, and we reserve this for you at your turn.',
  logInForCode: 'This sale is by invitation. Log in to buy or to enter your code.',
  /** If the shop's page has not told the element where its login is. */
  logInAtShop: 'Log in to this shop, then come back to this page.',
  logInEarly: 'Log in before the opening, so that you lose no time.',
  logInToSee: 'Log in to see your orders.',
  /** For a buyer who has pressed the button without a login. */
  logInToReserve: 'Log in, and we reserve it for you right away.',
  logInAsBefore: 'Use the same account as before.',
  logInAgain: 'Your login has expired. Log in again to pay.',
  /** After the end of a sale. */
  logInToPay: 'Have you reserved something here? Log in to see it.',
};

/** Each language has the same keys. */
export type TextTable = typeof english;

import { formatCount } from '@floodgate/client';
import { counted } from '@floodgate/contracts/counted';

const many =
  (word: string) =>
  (count: number): string =>
    counted(count, word);

/** The words of the pages. Those for refusals and states of orders come with the client. */
export const english = {
  language: 'Language',
  sales: 'Sales',
  myOrders: 'My orders',
  skip: 'Skip to content',
  loading: 'Loading…',
  more: 'Show more',
  retry: 'Try again',
  outdated: 'This may be out of date:',
  notLoaded: "Part of this page didn't load. Retrying…",
  reload: 'Reload',

  /** Links of the shop. */
  imprint: 'Legal notice',
  returns: 'Returns',
  privacy: 'Privacy',
  shopTerms: 'Terms',

  silences: {
    offline: "You're offline. This page will update when you reconnect.",
    slow: 'The shop is busy. This page will update automatically.',
    unreachable: "We can't reach the shop right now. This page will keep trying.",
  },

  inclTax: 'incl. VAT',
  plusShipping: 'plus shipping',
  /** Before a crossed-out price. The shop chooses one. */
  listPrices: { 'list-price': 'List price', rrp: 'RRP', 'lowest-30-days': '30-day lowest price' },
  /** Instead of a price of 0. */
  free: 'Free',
  fromPrice: (price: string) => `from ${price}`,
  phases: {
    upcoming: 'Coming soon',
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
    "This sale was cancelled. Undelivered orders will be refunded. Delivered items are yours to keep and won't be refunded.",
  /** Instead of "sold out", if the sale releases more units. */
  moreAt: (time: string) => `More at ${time}`,
  moreComing: 'More on the way',
  firstCome: 'First come, first served',
  /** In an activity with several sessions. */
  oneHousehold: 'One order per household',
  oneSession: 'One session per account',
  perAccount: (limit: number) => `Limit ${limit} per account`,
  payWithinEither: (short: string, long: string) => `Pay within ${short}, or up to ${long} after waiting in the queue`,
  payWithin: (duration: string) => `Pay within ${duration}`,

  shipping: {
    freeShipping: 'Free shipping',
    fee: (amount: string) => `Shipping: ${amount} per order`,
    freeFrom: (amount: string) => `Free shipping on ${amount}+`,
    only: (countries: string) => `Ships only to ${countries}`,
    many: (count: number) => `Ships to ${count} countries`,
  },

  reminder: {
    waiting: "We'll email you before the sale opens.",
    waitingAtShop: "We'll remind you before the sale opens.",
    sent: "Reminder sent. We'll let you know if the time changes.",
    failed: "We couldn't deliver your reminder email.",
    remind: 'Remind me',
    cancel: 'Cancel reminder',
    logIn: 'Log in to get a reminder before the sale opens.',
    noAddress: "We don't have an email address for your account.",
    tooLate: 'Reminders are no longer available for this sale.',
  },

  find: 'Find an item',
  found: (items: number) => `${items} ${items === 1 ? 'item' : 'items'}`,
  left: (count: number) => `${formatCount(count)} left`,
  /** What the stock's bar shows by this language's convention: the share that is `left`, or the share that is `claimed`. */
  stockBar: 'left',
  claimed: (percent: number) => `${percent}% claimed`,
  available: (count: number) => `${formatCount(count)} available`,
  fewLeft: (count: number) => `Only ${count} left`,
  soldOut: 'Sold out',
  details: 'Details',
  aboutSale: 'About this sale',
  sizeGuide: 'Size guide',
  /** The option is the merchant's word, such as "Size". */
  pickFirst: (option: string) => `Select ${option}`,
  pictures: (item: string) => `Pictures of ${item}`,
  picture: (number: number) => `Picture ${number}`,
  enlarge: 'Enlarge picture',
  /** Of a combination of options that does not exist. */
  unavailable: 'Unavailable',
  /** Of the list price, rounded down. */
  discount: (percent: number) => `−${percent}%`,
  pieces: (count: number) => `Qty ${count}`,
  select: 'Select',
  unpaid: (count: number) => `${count} may come back`,
  quantity: (item: string) => `Quantity of ${item}`,
  buy: 'Buy',
  buyItem: (item: string) => `Buy ${item}`,
  buying: 'Reserving…',
  retrying: 'Lots of people are buying right now. Trying again…',
  notYet: 'Not open yet',
  limitReached: 'Limit reached',
  /** Why a buyer cannot buy more. */
  atLimit: (limit: number) => `You've reached the limit of ${limit} per account.`,

  repeated: 'This is already reserved for you. To buy more, check out first or change the quantity.',

  choose: (item: string) => `Select ${item}`,
  /** On the button that joins the queue. */
  reserveLater: { opening: 'Join the queue', turn: 'Join the queue' },
  joinBy: (time: string) => `Join by ${time} to be in the draw for places in the queue.`,
  drawOver: 'The draw has closed, but you can still join at the back.',
  deciding: 'Getting your result…',
  /** On the button of an item that the buyer has asked for, and that a guest has. */
  requested: 'In the queue',
  waitlisted: 'On the waitlist',
  selected: 'Selected',
  changeTo: (variant: string) => `Change to ${variant}`,
  chooseSize: 'Choose another size',
  chooseAnother: 'Choose another',
  remove: 'Remove',

  /** On the button of a sold-out item. */
  joinWaitlist: 'Join the waitlist',
  joiningWaitlist: 'One moment…',

  /** In the title of the tab. */
  tabAhead: (count: number) => `${formatCount(count)} ahead of you`,

  payIn: 'Time left to pay',
  payBy: (time: string) => `Check out by ${time}`,
  pay: (amount: string) => `Pay ${amount}`,
  /** For shops with terms: the law of the EU wants a button to say that the order costs money. */
  orderAndPay: (amount: string) => `Order and pay ${amount}`,
  orderToPay: 'Order with obligation to pay',
  paying: 'Opening payment…',
  /** Instead of `pay`, if the shop's page takes the payment. */
  checkout: 'Check out',
  cancel: 'Cancel',
  cancelling: 'Cancelling…',
  keep: 'Keep order',
  toSale: 'View sale',

  order: (number: string) => `Order ${number}`,

  logOut: 'Log out',
  logInToBuy: 'Log in to buy.',
  logIn: 'Log in',
  logInForTurn: 'Log in to confirm your selection.',
  logInForCode: 'This sale is by invitation only. Log in to buy or enter your code.',
  /** If the shop's page has not told the element where its login is. */
  logInAtShop: 'Log in to this shop, then come back to this page.',
  logInToBeReady: 'Log in now to be ready when the sale opens.',
  logInEarly: 'Log in, then join the queue.',
  logInToSee: 'Log in to see your orders.',
  /** For a buyer who has pressed the button without a login. */
  logInToReserve: 'Log in to reserve your selection.',
  logInAsBefore: 'Use the same account as before.',
  logInAgain: 'Your login has expired. Log in again to pay.',
  /** After the end of a sale. */
  logInToPay: 'Already ordered? Log in to see your order.',
};

/** Each language has the same keys. */
export type TextTable = typeof english;

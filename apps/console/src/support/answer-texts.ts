import { chineseTime, formatCount, formatMoney, type Language, type Schemas } from '@floodgate/client';
import { chargebacksOf, chargedBack } from '../orders/chargebacks.js';
import { remaining, standingOf, type Order, type Standing } from '../orders/order.js';
import { itemsText } from '../orders/timeline-texts.js';
import { entryReasons, type Entry } from './entry-texts.js';

type Timeline = Schemas['Story'];
export type RaffleEntry = NonNullable<Schemas['StoryEvent']['raffleEntry']>;

/** How the buyer reads times. */
export interface Reader {
  language: Language;
  timeZone?: string | undefined;
}

interface Facts {
  items: string;
  sale: string;
  amount: string;
  reserved: string;
  payBy: string;
  refunded: string;
  madeAt: string | null;
  tracking: string;
  collected: string;
}

/** What support tells the buyer about an order, by what became of it. */
const english = {
  hello: (name: string | null) => (name ? `Hello ${name},` : 'Hello,'),
  bye: 'Kind regards',
  unpaid: (f: Facts) =>
    `we’re holding ${f.items} for you from “${f.sale}”. To complete your order, please pay ${f.amount} by ${f.payBy} under “My orders”.`,
  late: (f: Facts) =>
    `you reserved ${f.items} in “${f.sale}” on ${f.reserved}. We didn’t receive payment by ${f.payBy}, so your reservation expired. You were not charged.`,
  declined: (f: Facts) =>
    `you reserved ${f.items} in “${f.sale}” on ${f.reserved}, but your payment was declined and the order was cancelled. You were not charged. Your bank can tell you more.`,
  cancelled: (f: Facts) =>
    `you reserved ${f.items} in “${f.sale}” on ${f.reserved}, but the order was cancelled before payment. You were not charged.`,
  short: (f: Facts) =>
    `you reserved ${f.items} in “${f.sale}” on ${f.reserved}, but we’re sorry to say we ran out of stock. You were not charged.`,
  repriced: (f: Facts) =>
    `you reserved ${f.items} in “${f.sale}” on ${f.reserved}, but the price changed, so your order wasn’t placed. You were not charged.`,
  withdrawn: (f: Facts) => `unfortunately, “${f.sale}” was cancelled, along with your order for ${f.items}.`,
  refunding: (f: Facts) =>
    `your refund of ${f.refunded} for ${f.items} is on its way. It can take up to ten working days to arrive.`,
  refunded: (f: Facts) =>
    `we refunded ${f.refunded} for ${f.items}${f.madeAt ? ` on ${f.madeAt}` : ''}. It can take up to ten working days to appear on your statement.`,
  disputed: (f: Facts) => `your order for ${f.items} was cancelled after you disputed its payment with your bank.`,
  household:
    'This sale is limited to one order per household, and yours shared an address or phone number with another.',
  part: (f: Facts) => `We’ve also issued a partial refund of ${f.refunded}.`,
  address: (f: Facts) =>
    `we’ve received your payment for ${f.items}. Please add your address under “My orders” so we can ship your order.`,
  open: (f: Facts) => `your order for ${f.items} is confirmed. We’ll let you know when it ships.`,
  packed: (f: Facts) => `your order for ${f.items} is packed. We’ll let you know when it ships.`,
  shipped: (f: Facts) => `your order for ${f.items} is on its way${f.tracking && `: ${f.tracking}`}.`,
  delivered: (f: Facts) =>
    `your order for ${f.items} was delivered${f.tracking && ` (${f.tracking})`}. If you can’t find it, please check with your neighbours, then let us know.`,
  codes: (f: Facts) => `you’ll find your codes for ${f.items} under “My orders”.`,
  waiting: (f: Facts) =>
    `we’re holding ${f.items} for you from “${f.sale}”. Please pick up your order by ${f.payBy} and pay ${f.amount} at the counter.`,
  collected: (f: Facts) => `your order for ${f.items} was picked up on ${f.collected}.`,
  uncollected: (f: Facts) =>
    `you reserved ${f.items} in “${f.sale}” on ${f.reserved}. The order wasn’t picked up by ${f.payBy}, so your reservation expired. You were not charged.`,
  kept: (f: Facts) => `we’ve received your payment for ${f.items}.`,
  joined: ({ kind, saleTitle }: Entry, items: string) =>
    `you ${kind === 'raffle' ? 'entered the raffle' : 'joined the queue'}${items && ` for ${items}`} in “${saleTitle}”.`,
  number: (number: number) => `You drew number ${number}.`,
  stillWaiting: 'Your entry is still active.',
  noOrder: (sale: string) => `we couldn’t find an order from you in “${sale}”.`,
  ahead: (item: string, count: number) =>
    count === 0
      ? `You’re next in line for ${item}.`
      : `${count === 1 ? '1 person is' : `${formatCount(count, 'en')} people are`} ahead of you for ${item}.`,
  chances: {
    some: 'You still have a chance.',
    low: 'Your chances are low.',
    restock: 'Your only chance is a cancellation or a restock.',
  },
  line: 'You had a place in the queue.',
  notReached: (item: string) => `Everyone who got ${item} from the queue was ahead of you.`,
  higherNumber:
    'Someone behind you may have got one if you weren’t waiting for that item at the time, hadn’t accepted a price change, or wanted more than was available or allowed.',
  entered: ({ title, number, isOut }: RaffleEntry) =>
    isOut
      ? `Your raffle entry for ${title} is no longer valid.`
      : `You entered the raffle for ${title}. ${number === null ? 'The draw hasn’t taken place.' : `Your number is ${number}, and the lowest numbers win.`}`,
  soldOut: (item: string, at: string) => `${item} sold out on ${at}.`,
  pulled: 'The shop has taken a product in this order off sale.',
  excluded: 'The shop has excluded your account from this sale. If you think this is a mistake, please let us know.',
  neverSoldOut: (item: string) => `${item} did not sell out.`,
};

const won = (f: Facts): string => `您于 ${f.reserved}在“${f.sale}”抢到的 ${f.items}`;

const chinese: typeof english = {
  hello: (name) => (name ? `${name}，您好！` : '您好！'),
  bye: '如有其他问题，欢迎随时联系我们。',
  unpaid: (f) => `您在“${f.sale}”抢到的 ${f.items} 还未付款，请在 ${f.payBy}前到“我的订单”付款 ${f.amount}。`,
  late: (f) => `${won(f)}，因未在 ${f.payBy}前付款，订单已超时取消，未产生任何扣款。`,
  declined: (f) => `${won(f)}，因支付失败，订单已取消，未产生任何扣款。失败原因请咨询发卡行。`,
  cancelled: (f) => `${won(f)}，订单已在付款前取消，未产生任何扣款。`,
  short: (f) => `非常抱歉，${won(f)}，因库存不足，订单已取消，未产生任何扣款。`,
  repriced: (f) => `${won(f)}，因价格有变动，未生成订单，不会扣款。`,
  withdrawn: (f) => `很抱歉，“${f.sale}”活动已取消，您的订单（${f.items}）也已一并取消。`,
  refunding: (f) => `您的订单（${f.items}）正在退款中，${f.refunded} 将原路退回，预计 10 个工作日内到账。`,
  refunded: (f) =>
    `您的订单（${f.items}）已${f.madeAt ? `于 ${f.madeAt}` : ''}原路退款 ${f.refunded}，预计 10 个工作日内到账，具体以银行为准。`,
  disputed: (f) => `因您向银行发起了争议（拒付），订单（${f.items}）已取消。`,
  household: '本场活动每户限购一单，您的订单与其他订单的收货地址或手机号相同。',
  part: (f) => `另已为您部分退款 ${f.refunded}。`,
  address: (f) => `您的订单（${f.items}）已付款，请到“我的订单”填写收货地址，以便尽快为您发货。`,
  open: (f) => `您的订单（${f.items}）已付款，我们会尽快发货，发货后将通知您。`,
  packed: (f) => `您的订单（${f.items}）已打包，发货后将通知您。`,
  shipped: (f) => `您的订单（${f.items}）已发货${f.tracking && `，物流单号：${f.tracking}`}，请注意查收。`,
  delivered: (f) =>
    `您的订单（${f.items}）已送达${f.tracking && `，物流单号：${f.tracking}`}。如未收到，请先确认是否由他人代收，仍未找到请联系我们。`,
  codes: (f) => `您购买的 ${f.items} 已发放券码，可在“我的订单”中查看。`,
  waiting: (f) => `您在“${f.sale}”抢到的 ${f.items} 已为您保留，请在 ${f.payBy}前到店自提，取货时付款 ${f.amount}。`,
  collected: (f) => `您的订单（${f.items}）已于 ${f.collected}取货。`,
  uncollected: (f) => `${won(f)}，因未在 ${f.payBy}前取货，订单已超时取消，未产生任何扣款。`,
  kept: (f) => `您的订单（${f.items}）已付款成功。`,
  joined: ({ kind, saleTitle }, items) =>
    `经查询，您参与了“${saleTitle}”的${kind === 'raffle' ? '抽签' : '排队'}${items && `，所选商品为 ${items}`}。`,
  number: (number) => `您的抽签号是 ${number}。`,
  stillWaiting: '您的资格仍然有效。',
  noOrder: (sale) => `未查询到您在“${sale}”的订单。`,
  ahead: (item, count) => `${item}：${count === 0 ? '下一位就是您' : `您前面还有 ${formatCount(count, 'zh-CN')} 人`}。`,
  chances: { some: '您还有机会。', low: '抢到的机会较小。', restock: '只能等待退单或补货。' },
  line: '您参与了本场排队。',
  notReached: (item) => `排队抢到 ${item} 的买家都排在您前面。`,
  higherNumber: '如您当时未选择该商品、未确认新价格，或所选数量超出库存或限购，商品会顺延给后面的买家。',
  entered: ({ title, number, isOut }) =>
    isOut
      ? `您报名的 ${title} 抽签资格已失效。`
      : `您报名了 ${title} 的抽签。${number === null ? '目前尚未开奖。' : `您的抽签号是 ${number}，号码靠前者中签。`}`,
  soldOut: (item, at) => `${item} 已于 ${at}抢光。`,
  pulled: '订单中的商品已被商家下架。',
  excluded: '您的账号已被限制参与本场活动，如有疑问请联系我们核实。',
  neverSoldOut: (item) => `${item} 并未抢光。`,
};
const words: Record<Language, typeof english> = { en: english, 'zh-CN': chinese };
/** A released order is told by its reason, and an open one may lack its address. */
type Case =
  | Exclude<Standing, 'released'>
  | 'late'
  | 'declined'
  | 'cancelled'
  | 'short'
  | 'repriced'
  | 'withdrawn'
  | 'disputed'
  | 'address'
  | 'uncollected';

const ends: Partial<Record<NonNullable<Order['reason']>, Case>> = {
  'payment-timeout': 'late',
  'payment-declined': 'declined',
  'cancelled-by-buyer': 'cancelled',
  'sale-withdrawn': 'withdrawn',
};

const isWhole = ({ refunding, state }: Order): boolean => refunding || state === 'RELEASED';

/** What the shop has refunded or is refunding, in minor units. Chargebacks don't count. */
function refundedOf(order: Order): number {
  const { taken, refunded, kept } = order.money;
  if (taken.currency !== refunded.currency) return taken.amount - kept.amount;
  if (chargebacksOf(order).length > 0) return Math.max(0, refunded.amount - chargedBack(order));
  return (isWhole(order) ? taken : refunded).amount;
}

/** What the buyer has to know most. @param needsRecipient the sale asks for a recipient, and the buyer has not given it */
function caseOf(order: Order, needsRecipient: boolean): Case {
  const standing = standingOf(order);
  if (order.cause === 'not-collected') return 'uncollected';
  if (order.cause === 'price-changed') return 'repriced';
  if (standing === 'refunded' && chargebacksOf(order).length > 0 && refundedOf(order) === 0) return 'disputed';
  if (standing === 'released') return ends[order.reason ?? 'order-rejected'] ?? 'short';
  return (standing === 'open' || standing === 'packed') && needsRecipient ? 'address' : standing;
}

const timeFor =
  ({ language, timeZone }: Reader) =>
  (iso: string): string => {
    const format = new Intl.DateTimeFormat(language === 'en' ? 'en-GB' : language, {
      day: 'numeric',
      month: 'long',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
      timeZoneName: 'short',
      ...(timeZone ? { timeZone } : {}),
    });
    return language === 'zh-CN' ? chineseTime(format, Date.parse(iso)) : format.format(Date.parse(iso));
  };

const letter = (sentences: readonly string[], name: string | null, { language }: Reader): string => {
  const t = words[language];
  const text = sentences.join(language === 'en' ? ' ' : '');
  return [t.hello(name), `${text[0]!.toUpperCase()}${text.slice(1)}`, t.bye].join('\n\n');
};

/** A message to the buyer that explains what became of the order. */
export function answerFor(order: Order, reader: Reader, needsRecipient = false): string {
  const t = words[reader.language];
  const time = timeFor(reader);
  const made = order.refund?.madeAt;
  const refunded = { ...order.money.taken, amount: refundedOf(order) };
  const facts: Facts = {
    items: itemsText(remaining(order), reader.language),
    sale: order.sale.title,
    amount: formatMoney(order.amount, reader.language),
    reserved: time(order.reservedAt),
    payBy: order.payBy ? time(order.payBy) : '',
    refunded: formatMoney(refunded, reader.language),
    collected: order.handedOverAt ? time(order.handedOverAt) : '',
    madeAt: made ? time(made) : null,
    tracking: (order.parcels ?? [])
      .map(({ carrier, trackingNumber }) => [carrier, trackingNumber].filter(Boolean).join(' '))
      .filter(Boolean)
      .join(', '),
  };
  const found = caseOf(order, needsRecipient);
  const isPart = refunded.amount > 0 && !isWhole(order);
  const causes: Partial<Record<string, string[]>> = {
    'one-per-household': [t.household],
    'buyer-excluded': [t.excluded],
    'product-pulled': [t.pulled],
  };
  const why = causes[order.cause ?? ''] ?? [];
  return letter([t[found](facts), ...why, ...(isPart ? [t.part(facts)] : [])], order.recipient?.name ?? null, reader);
}

/** A message to an entrant who has not won. */
export function answerForEntry(entry: Entry, reader: Reader): string {
  const t = words[reader.language];
  const { kind, items, rank, reason, isWaiting, chance } = entry;
  const [, reply] = entryReasons[reader.language][reason];
  const soldOut = items.filter((item) => item.soldOut);
  const sentences = [
    t.joined(entry, itemsText(entry, reader.language)),
    // A queue's rank counts the buyers of all items, so it would contradict the position on the buyer's page.
    kind === 'raffle' && rank !== null && t.number(rank),
    reply,
    isWaiting && t.stillWaiting,
    ...(soldOut.length > 0 ? soldOut : items).map(({ title, ahead }) => ahead !== undefined && t.ahead(title, ahead)),
    chance && t.chances[chance],
  ];
  return letter(
    sentences.filter((sentence) => typeof sentence === 'string'),
    null,
    reader,
  );
}

/** A message to somebody who got nothing in a sale, and whose request is unknown. */
export function answerWithoutOrder(events: Timeline['events'], sale: string, reader: Reader): string {
  const t = words[reader.language];
  const time = timeFor(reader);
  if (events.some(({ isExcluded }) => isExcluded)) return letter([t.noOrder(sale), t.excluded], null, reader);
  // In a raffle, the number explains the result, and not the time at which a product sold out.
  const entry = events.find(({ raffleEntry }) => raffleEntry)?.raffleEntry;
  if (entry) return letter([t.noOrder(sale), t.entered(entry)], null, reader);
  const own = events.find(({ about }) => about?.kind === 'line')?.about?.number;
  const reported = events.flatMap(({ at, about, lastPlace }) => {
    if (lastPlace) return (lastPlace.rank ?? lastPlace.number) < (own ?? 0) ? [t.notReached(lastPlace.title)] : [];
    if (about?.kind === 'line') return [t.line];
    if (about?.kind === 'sold-out' && at) return [t.soldOut(about.title ?? '', time(at))];
    return about?.kind === 'never-sold-out' ? [t.neverSoldOut(about.title ?? '')] : [];
  });
  const wasPassed = events.some(
    ({ lastPlace }) => lastPlace && (lastPlace.rank ?? lastPlace.number) > (own ?? Infinity),
  );
  return letter([t.noOrder(sale), ...reported, ...(wasPassed ? [t.higherNumber] : [])], null, reader);
}

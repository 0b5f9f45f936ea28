import { formatCount, formatMoney, type Language, type Schemas } from '@floodgate/client';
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
  excluded: 'The shop has excluded your account from this sale. If you think this is a mistake, please let us know.',
  neverSoldOut: (item: string) => `${item} did not sell out.`,
};

const chinese: typeof english = {
  hello: (name) => (name ? `${name}，您好！` : '您好！'),
  bye: '祝好',
  unpaid: (f) =>
    `您在“${f.sale}”中抢到了 ${f.items}，订单尚未付款。请在 ${f.payBy} 之前前往“我的订单”支付 ${f.amount}，完成购买。`,
  late: (f) =>
    `您于 ${f.reserved} 在“${f.sale}”中抢到了 ${f.items}，需在 ${f.payBy} 之前付款。由于届时未收到付款，商品已转给其他买家。您没有被扣款。`,
  declined: (f) =>
    `您于 ${f.reserved} 在“${f.sale}”中抢到了 ${f.items}，但付款被拒绝，商品已转给其他买家。您没有被扣款。拒绝的原因请咨询您的银行。`,
  cancelled: (f) => `您于 ${f.reserved} 在“${f.sale}”中抢到了 ${f.items}，订单在付款前已取消。您没有被扣款。`,
  short: (f) =>
    `您于 ${f.reserved} 在“${f.sale}”中抢到了 ${f.items}，但实际库存少于商家提供的数量，非常抱歉。您没有被扣款。`,
  repriced: (f) => `您于 ${f.reserved} 在“${f.sale}”中抢到了 ${f.items}，但价格有变，因此未下单。您没有被扣款。`,
  withdrawn: (f) => `商家已取消“${f.sale}”，因此您的订单（${f.items}）已结束。`,
  refunding: (f) => `您的订单（${f.items}）的 ${f.refunded} 正在退还给您。银行最多需要十个工作日。`,
  refunded: (f) =>
    `您的订单（${f.items}）的 ${f.refunded} 已${f.madeAt ? `于 ${f.madeAt} ` : ''}退还。银行最多需要十个工作日才能显示。`,
  disputed: (f) => `您向银行提出付款争议后，订单（${f.items}）已取消。`,
  household: '本场活动每户限购一单，而您的订单与另一订单的地址或电话相同。',
  part: (f) => `此外，我们已退还部分货款 ${f.refunded}。`,
  address: (f) => `您的订单（${f.items}）已付款，只缺收货地址。请在“我的订单”页面填写，商家随后发货。`,
  open: (f) => `您的订单（${f.items}）已付款，商家将尽快发货，届时您会收到通知。`,
  packed: (f) => `您的订单（${f.items}）已打包，即将发出，届时您会收到通知。`,
  shipped: (f) => `您的订单（${f.items}）正在运送途中${f.tracking && `：${f.tracking}`}。`,
  delivered: (f) =>
    `您的订单（${f.items}）已送达${f.tracking && `（${f.tracking}）`}。如未收到，请先询问邻居，再告诉我们。`,
  codes: (f) => `您的订单（${f.items}）的兑换码在“我的订单”页面。`,
  waiting: (f) => `您在“${f.sale}”中抢到了 ${f.items}。请在 ${f.payBy} 之前取货，取货时支付 ${f.amount}。`,
  collected: (f) => `您的订单（${f.items}）已于 ${f.collected} 取货。`,
  uncollected: (f) =>
    `您于 ${f.reserved} 在“${f.sale}”中抢到了 ${f.items}，但未在 ${f.payBy} 之前取货，商品已转给其他买家。您没有被扣款。`,
  kept: (f) => `您的订单（${f.items}）已付款。`,
  joined: ({ kind, saleTitle }, items) =>
    `您参加了“${saleTitle}”的${kind === 'raffle' ? '抽签' : '排队'}${items && `（${items}）`}。`,
  number: (number) => `您的抽签号码是 ${number}。`,
  stillWaiting: '您的报名仍然有效。',
  noOrder: (sale) => `您在“${sale}”中没有订单。`,
  ahead: (item, count) => `${item}：${count === 0 ? '下一位就是您' : `您前面还有 ${formatCount(count, 'zh-CN')} 人`}。`,
  chances: { some: '您还有机会。', low: '抢到的机会较小。', restock: '只能等待退单或补货。' },
  line: '您参与了本场排队。',
  notReached: (item) => `排队抢到 ${item} 的买家都排在您前面。`,
  higherNumber:
    '如果您当时没有该商品的有效请求、尚未接受当前价格，或购买数量超出剩余库存或限购数量，排在您后面的买家也可能抢到。',
  entered: ({ title, number, isOut }) =>
    isOut
      ? `您对 ${title} 的抽签报名已失效。`
      : `您报名了 ${title} 的抽签。${number === null ? '目前未进行抽签。' : `您的号码是 ${number}，号码较小者优先。`}`,
  soldOut: (item, at) => `${item} 于 ${at} 售罄。`,
  excluded: '商家已将您的账号排除出本次活动。如有误判，请告知我们。',
  neverSoldOut: (item) => `${item} 没有售罄。`,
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
  const { taken, refunded } = order.money;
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
  (iso: string): string =>
    new Date(iso).toLocaleString(language === 'en' ? 'en-GB' : language, {
      day: 'numeric',
      month: 'long',
      hour: '2-digit',
      minute: '2-digit',
      hourCycle: 'h23',
      timeZoneName: 'short',
      ...(timeZone ? { timeZone } : {}),
    });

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

import { formatCount, type Language } from '@floodgate/client';
import type { Entry, Outlook } from './entry-reply.js';

/** The greetings, and the sentences for buyers without an order. */
const english = {
  hello: (name: string | null) => (name ? `Hello ${name},` : 'Hello,'),
  bye: 'Kind regards',
  space: ' ',
  joined: ({ kind, saleTitle }: Entry, items: string) =>
    `You ${kind === 'raffle' ? 'entered the raffle' : 'joined the queue'}${items && ` for ${items}`} in “${saleTitle}”.`,
  number: (number: number) => `You drew number ${number}.`,
  outlooks: {
    'still-active': 'Your entry is still active.',
    'accept-price': 'To get another chance, please accept the new price on the sale’s page.',
  } satisfies Record<Outlook, string>,
  ahead: (item: string, count: number) =>
    count === 0
      ? `You’re next in line for ${item}.`
      : `${count === 1 ? '1 person is' : `${formatCount(count, 'en')} people are`} ahead of you for ${item}.`,
  chances: {
    some: 'You still have a chance.',
    low: 'Your chances are low.',
    restock: 'Your only chance is a cancellation or a restock.',
  } satisfies Record<NonNullable<Entry['chance']>, string>,
  noOrder: (sale: string) => `We couldn’t find an order from you in “${sale}”.`,
  excluded: 'Your account is excluded from this sale. If you think this is a mistake, please let us know.',
  line: 'You had a place in the queue.',
  notReached: (item: string) => `Everyone who got ${item} from the queue was ahead of you.`,
  higherNumber:
    'Someone behind you may have got one if you weren’t waiting for that item at the time, hadn’t accepted a price change, or wanted more than was available or allowed.',
  soldOut: (item: string, at: string) => `${item} sold out on ${at}.`,
  neverSoldOut: (item: string) => `${item} did not sell out.`,
  unrecorded: 'We don’t keep a record of unsuccessful attempts, so we can’t tell what happened to yours.',
};

const chinese: typeof english = {
  hello: (name) => (name ? `${name}，您好！` : '您好！'),
  bye: '如有其他问题，欢迎随时联系我们。',
  space: '',
  joined: ({ kind, saleTitle }, items) =>
    `经查询，您参与了“${saleTitle}”的${kind === 'raffle' ? '抽签' : '排队'}${items && `，所选商品为 ${items}`}。`,
  number: (number) => `您的抽签号是 ${number}。`,
  outlooks: { 'still-active': '您的资格仍然有效。', 'accept-price': '如需继续排队，请在活动页面确认新价格。' },
  ahead: (item, count) => `${item}：${count === 0 ? '下一位就是您' : `您前面还有 ${formatCount(count, 'zh-CN')} 人`}。`,
  chances: { some: '您还有机会。', low: '抢到的机会较小。', restock: '只能等待退单或补货。' },
  noOrder: (sale) => `未查询到您在“${sale}”的订单。`,
  excluded: '您的账号已被限制参与本场活动，如有疑问请联系我们核实。',
  line: '您参与了本场排队。',
  notReached: (item) => `排队抢到 ${item} 的买家都排在您前面。`,
  higherNumber: '如您当时未选择该商品、未确认新价格，或所选数量超出库存或限购，商品会顺延给后面的买家。',
  soldOut: (item, at) => `${item} 已于 ${at}抢光。`,
  neverSoldOut: (item) => `${item} 并未抢光。`,
  unrecorded: '未成功的抢购没有记录，因此我们无法确定具体原因。',
};

export const letterWords: Record<Language, typeof english> = { en: english, 'zh-CN': chinese };

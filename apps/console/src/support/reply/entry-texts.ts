import type { Language } from '@floodgate/client';
import type { EntryStatement } from './entry-reply.js';

/** How staff read a statement, and how a reply puts it. A winner's reply comes with their order instead. */
type Words = { [Statement in EntryStatement]: [label: string, reply: Statement extends 'won' ? null : string] };

const english: Words = {
  won: ['Won an order', null],
  'awaiting-draw': ['Waiting for the draw', 'The draw hasn’t taken place yet.'],
  'awaiting-turn': ['Waiting for their turn', 'It isn’t your turn yet.'],
  'sold-out': ['Sold out before their turn', 'Unfortunately, the stock went to buyers ahead of you.'],
  'not-drawn': ['Not drawn', 'The lowest numbers win, and unfortunately yours wasn’t among them.'],
  'not-enough-units': [
    'Asked for more than was left',
    'When your turn came, there wasn’t enough left to fill your whole request.',
  ],
  'price-changed': [
    'Hasn’t accepted the new price',
    'The price went up after you joined, and we can’t place an order at a price you haven’t accepted.',
  ],
  'missed-at-higher-price': [
    'Hadn’t accepted the new price when their turn came',
    'When your turn came, the price was higher than you had accepted, so the stock went to the next buyers.',
  ],
  'request-changed': [
    'Asked for an item after it had sold out',
    'Unfortunately, the item you chose had already sold out by the time you asked for it.',
  ],
  'part-costs-more': [
    'The available items cost more than they accepted',
    'Only some of your items were available, and with shipping they cost more than you had accepted.',
  ],
  'limit-reached': ['Skipped because of a purchase limit', 'Your request would have exceeded a purchase limit.'],
  'unpaid-limit-reached': [
    'Skipped because of too many unpaid orders',
    'When your turn came, you had reached this sale’s limit on unpaid orders.',
  ],
  excluded: ['Excluded from this sale by the merchant', 'Your entry was excluded from this sale, so it can’t win.'],
  'buyer-blocked': ['Skipped because the account was blocked', 'Your account wasn’t eligible for this sale.'],
  'other-session': [
    'Already bought in another session',
    'You already had an order from another session, and each buyer can only buy in one.',
  ],
  left: ['Withdrew their entry', 'You then withdrew your entry, so no order was placed.'],
  'item-removed': [
    'The shop removed the stock they wanted',
    'We’re sorry, but we had to take items that you asked for off sale, and couldn’t fill your request.',
  ],
  'sale-ended': ['The sale ended before their turn', 'Unfortunately, the sale ended before your turn came.'],
  'sale-cancelled': ['The sale was cancelled', 'Unfortunately, the sale was cancelled.'],
};

const chinese: Words = {
  won: ['已抢到，详见订单', null],
  'awaiting-draw': ['等待摇号或开奖', '结果尚未公布，请耐心等待。'],
  'awaiting-turn': ['尚未轮到', '目前还未排到您，请耐心等待。'],
  'sold-out': ['排到前已抢光', '很遗憾，排到您之前商品已抢光。'],
  'not-drawn': ['未中签', '号码靠前者中签，很遗憾您本次未中签。'],
  'not-enough-units': ['所需数量超出剩余库存', '排到您时库存不足，无法按您所选的商品和数量下单。'],
  'price-changed': ['未接受新价格', '排队期间商品价格上调，需您确认新价格后才能下单。'],
  'missed-at-higher-price': ['轮到时尚未接受新价格', '排到您时您尚未确认新价格，商品已顺延给后面的买家。'],
  'request-changed': ['选择商品时已抢光', '很遗憾，您选择该商品时已经抢光了。'],
  'part-costs-more': ['有货商品的总价超出已接受的金额', '您选的商品只有部分有货，加上运费后超出了您确认的金额。'],
  'limit-reached': ['因超出限购被跳过', '所选商品超出限购数量，无法下单。'],
  'unpaid-limit-reached': ['因未付款订单过多被跳过', '排到您时，您的未付款订单过多，无法下单。'],
  excluded: ['被商家排除出本场活动', '您的账号已被限制参与本场活动。'],
  'buyer-blocked': ['因账号被封禁被跳过', '您的账号暂无本场活动的购买资格。'],
  'other-session': ['已在其他场次购买', '您已在其他场次下单，每个账号限参与一场。'],
  left: ['已主动退出', '之后您已主动退出，未生成订单。'],
  'item-removed': ['商家撤下了所需库存', '非常抱歉，因商品下架或库存调整，无法为您下单。'],
  'sale-ended': ['轮到之前活动已结束', '很遗憾，活动已结束，未能排到您。'],
  'sale-cancelled': ['活动已取消', '很抱歉，本场活动已取消。'],
};

export const entryWords: Record<Language, Words> = { en: english, 'zh-CN': chinese };

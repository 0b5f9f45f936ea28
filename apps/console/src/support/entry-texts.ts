import type { Language, Schemas } from '@floodgate/client';

export type Entry = Schemas['EntryOutcome'];

/** How staff read a reason, and how a reply explains it. A winner's reply comes with their order instead. */
type Reasons = Record<Entry['reason'], [label: string, reply?: string]>;

const english: Reasons = {
  'awaiting-payment': ['Won, and hasn’t paid yet'],
  purchased: ['Won, and the order is confirmed'],
  expired: ['Won, but missed the deadline'],
  'payment-declined': ['Won, but the payment was declined'],
  'order-cancelled': ['Won, but the order was cancelled'],
  refunded: ['Won, and was later refunded'],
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
  excluded: ['Excluded from this sale by the merchant', 'Your entry was excluded from this sale.'],
  'buyer-blocked': ['Skipped because the account was blocked', 'Your account wasn’t eligible for this sale.'],
  'other-session': [
    'Already bought in another session',
    'You already had an order from another session, and each buyer can only buy in one.',
  ],
  left: ['Withdrew their entry', 'You then withdrew your entry, so no order was placed.'],
  'item-removed': [
    'The shop removed the stock they wanted',
    'We’re sorry, but we had to reduce the stock and couldn’t fill your request.',
  ],
  'sale-ended': ['The sale ended before their turn', 'Unfortunately, the sale ended before your turn came.'],
  'sale-cancelled': ['The sale was cancelled', 'Unfortunately, the sale was cancelled.'],
};

const chinese: Reasons = {
  'awaiting-payment': ['已抢到，尚未付款'],
  purchased: ['已抢到，订单已确认'],
  expired: ['已抢到，但订单已超时'],
  'payment-declined': ['已抢到，但付款被拒绝'],
  'order-cancelled': ['已抢到，但订单已取消'],
  refunded: ['已抢到，后已退款'],
  'awaiting-draw': ['等待抽签', '目前尚未抽签。'],
  'awaiting-turn': ['尚未轮到', '目前还没有轮到您。'],
  'sold-out': ['轮到之前已售罄', '很遗憾，库存已被排在您前面的买家抢完。'],
  'not-drawn': ['未中签', '号码较小者优先，很遗憾您未中签。'],
  'not-enough-units': ['所需数量超出剩余库存', '轮到您时，剩余库存不足以满足您的全部需求。'],
  'price-changed': ['未接受新价格', '您参加后价格上调，未经您同意，我们无法按新价格下单。'],
  'missed-at-higher-price': ['轮到时尚未接受新价格', '轮到您时，价格高于您已接受的金额，因此商品转给了后面的买家。'],
  'request-changed': ['选择商品时已售罄', '很遗憾，您选择该商品时，它已经售罄。'],
  'part-costs-more': ['有货商品的总价超出已接受的金额', '您选的商品只有部分有货，加上运费后超出了您已接受的金额。'],
  'limit-reached': ['因超出限购被跳过', '您所需的数量超出了限购数量。'],
  'unpaid-limit-reached': ['因未付款订单过多被跳过', '轮到您时，您的未付款订单已达本场活动的上限。'],
  excluded: ['被商家排除出本场活动', '您的报名未被纳入本场活动。'],
  'buyer-blocked': ['因账号被封禁被跳过', '您的账号不符合本场活动的参加条件。'],
  'other-session': ['已在其他场次购买', '您已在其他场次下单，每位买家只能在一个场次购买。'],
  left: ['已主动退出', '您随后退出了，因此没有下单。'],
  'item-removed': ['商家撤下了所需库存', '非常抱歉，库存有所调减，无法满足您的需求。'],
  'sale-ended': ['轮到之前活动已结束', '很遗憾，活动在轮到您之前已结束。'],
  'sale-cancelled': ['活动已取消', '很遗憾，活动已取消。'],
};

export const entryReasons: Record<Language, Reasons> = { en: english, 'zh-CN': chinese };

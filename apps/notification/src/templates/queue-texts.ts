import { textTable } from '@floodgate/client';

/** The texts of emails to buyers who have joined a sale's queue. */
export const queueTexts = textTable('queueMails', {
  en: {
    won: 'You got it',
    checkOutBy: (amount: string, time: string) =>
      `It’s your turn, and your order is reserved. Pay ${amount} by ${time} to keep it.`,
    soldOut: (items: readonly string[]) => `Sold out, and not part of this order: ${items.join(', ')}.`,
    saleChanged: 'The sale has changed',
    keepPosition: 'You haven’t lost your place. You can change your selection or leave on the sale’s page.',
    reviewSelection: 'Review your selection',
    priceChanged: 'Please confirm the new price',
    newTotal: (total: string, accepted: string) =>
      `The price changed while you were in the queue. Your total is now ${total} instead of ${accepted}.`,
    confirmPrice:
      'You keep your position, but we won’t place your order until you accept the new price. Until then, people behind you can go first.',
    reviewPrice: 'Review the new price',
    ended: 'Sorry, you didn’t get it this time',
    noOrder: 'The sale ended before your turn came.',
    cancelled: 'The sale was cancelled',
    queueClosed: 'Sorry, we had to cancel this sale, so its queue is now closed.',
    notCharged: 'You haven’t been charged for joining the queue. Thank you for waiting.',
  },
  'zh-CN': {
    won: '抢到了',
    checkOutBy: (amount, time) => `已排到您，并自动为您下单。请在 ${time}前付款 ${amount}，超时订单将自动取消。`,
    soldOut: (items) => `以下商品已抢光，未能下单：${items.join('、')}。`,
    saleChanged: '活动信息有调整',
    keepPosition: '您的名次不变，可前往活动页更换商品或退出排队。',
    reviewSelection: '查看已选商品',
    priceChanged: '价格有变动，请确认',
    newTotal: (total, accepted) => `排队期间商品价格有变动，合计由 ${accepted} 变为 ${total}。`,
    confirmPrice: '您的名次不变，确认新价格后才能为您下单。请尽快确认，以免被后面的买家抢先。',
    reviewPrice: '去确认',
    ended: '很遗憾，这次没有抢到',
    noOrder: '活动已结束，未能排到您。',
    cancelled: '活动已取消',
    queueClosed: '很抱歉，本场活动已取消，排队同时结束。',
    notCharged: '本次排队未产生任何扣款，感谢您的参与。',
  },
});

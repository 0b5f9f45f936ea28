import { buyerTextsOf } from '@floodgate/pages';

/** The warnings of a sale that limits unpaid reservations. */
export const useUnpaidTexts = buyerTextsOf('unpaid', {
  en: {
    lastOne: "You have one reservation left. If you cancel it or it expires, you can't reserve again in this sale.",
    oneMore: 'You can make one more reservation before you have to pay for one.',
    payFirst: 'Pay for your reserved items before reserving more.',
    collectFirst: 'Pick up your reserved items before reserving more.',
    barred: (count: number) =>
      `You can no longer order in this sale because ${count === 1 ? 'your reservation was' : `${count} of your reservations were`} not paid. If something went wrong, please contact the shop.`,
  },
  'zh-CN': {
    lastOne: '您还剩最后一次抢购机会。如果取消或未按时付款，将无法再参加本场活动。',
    oneMore: '您还可以再抢购一次，之后需先付款才能继续。',
    payFirst: '请先支付待付款订单，再继续抢购。',
    collectFirst: '请先领取已预订的商品，再继续预订。',
    barred: (count) => `您有 ${count} 笔订单未付款，已无法参加本场活动。如有疑问，请联系商家。`,
  },
});

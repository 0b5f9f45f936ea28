import { buyerTextsOf } from '@floodgate/pages';

export const useCheckoutTexts = buyerTextsOf('checkout', {
  en: {
    /** Follows the digits of a countdown. */
    left: 'left',
    hurry: (duration: string) => `Less than ${duration} to pay`,
    timeUp: 'The time to pay has run out',
    moreItems: (count: number) => `and ${count} more`,
    summary: 'Order summary',
    losesPlace: "You'll also lose your place in the queue: if you order again, you start at the back.",
    losesWin: "You'll also give up your raffle win.",
  },
  'zh-CN': {
    left: '后截止',
    hurry: (duration) => `订单将在 ${duration}内关闭，请尽快付款`,
    timeUp: '支付已超时',
    moreItems: (count) => `另有 ${count} 款商品`,
    summary: '订单明细',
    losesPlace: '排队名次也将失效，再次购买需重新排队。',
    losesWin: '中签资格也将失效。',
  },
});

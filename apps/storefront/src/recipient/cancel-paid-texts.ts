import { buyerTextsOf } from '@floodgate/pages';

export const useCancelPaidTexts = buyerTextsOf('cancelPaid', {
  en: {
    offer: 'Outside our shipping area? Cancel this order',
    question: "Cancel the whole order? You'll get a full refund.",
    confirm: 'Cancel and refund',
    done: "Your order is cancelled. You'll get a full refund.",
    refused: 'This order can no longer be cancelled. Please contact the shop.',
  },
  'zh-CN': {
    offer: '不在配送范围？取消此订单',
    question: '确定取消订单吗？款项将全额原路退回。',
    confirm: '取消并退款',
    done: '订单已取消，款项将全额原路退回。',
    refused: '此订单已无法取消，请联系商家。',
  },
});

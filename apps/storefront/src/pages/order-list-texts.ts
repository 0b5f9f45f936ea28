import { buyerTextsOf } from '@floodgate/pages';

export const useOrderListTexts = buyerTextsOf('orderList', {
  en: {
    queues: 'Queues and waitlists',
    noOrders: 'No orders yet',
    noOrdersHint: 'Your purchases will appear here.',
  },
  'zh-CN': {
    queues: '排队与候补',
    noOrders: '暂无订单',
    noOrdersHint: '您抢到的商品会显示在这里。',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useReservationCardTexts = buyerTextsOf('reservationCard', {
  en: {
    cancelSure: 'Let it go',
    cancelHint: 'Somebody else can then have it.',
    priceRaised: 'The price is higher than this page showed. You can cancel the order free of charge.',
    ahead: (count: number) => `${count} ahead of you. Nothing more to do: it is reserved.`,
  },
  'zh-CN': {
    cancelSure: '放弃',
    cancelHint: '放弃后，其他人可以购买。',
    priceRaised: '订单价格高于本页此前显示的价格。您可以免费取消订单。',
    ahead: (count) => `前面还有 ${count} 单。商品已为您保留，请稍候。`,
  },
});

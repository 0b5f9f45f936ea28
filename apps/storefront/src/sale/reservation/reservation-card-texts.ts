import { buyerTextsOf } from '@floodgate/pages';

export const useReservationCardTexts = buyerTextsOf('reservationCard', {
  en: {
    again: 'Reserve again',
    delayed: "This is taking longer than usual. Your items are held for you, so there's no need to order again.",
    cancelSure: 'Yes, cancel',
    cancelHint: 'Your items will be released to other customers.',
    ahead: (count: number) => `${count} ahead of you. Your items are already reserved.`,
  },
  'zh-CN': {
    again: '重新抢购',
    delayed: '订单正在生成，请稍候。商品已为您保留，请勿重复下单。',
    cancelSure: '确认取消',
    cancelHint: '取消后，商品将不再为您保留。',
    ahead: (count) => `前面还有 ${count} 单。商品已为您保留，请稍候。`,
  },
});

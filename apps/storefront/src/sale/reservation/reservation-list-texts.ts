import { buyerTextsOf } from '@floodgate/pages';

export const useReservationListTexts = buyerTextsOf('reservationList', {
  en: {
    reservations: (count: number): string => (count === 1 ? 'Your reservation' : 'Your reservations'),
    orders: (count: number): string => (count === 1 ? 'Your order' : 'Your orders'),
    /** Cancelled and lapsed ones. */
    earlier: (count: number) => `Earlier reservations (${count})`,
  },
  'zh-CN': {
    reservations: () => '已抢到的商品',
    orders: () => '本场订单',
    earlier: (count) => `历史记录（${count}）`,
  },
});

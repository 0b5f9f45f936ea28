import { buyerTextsOf } from '@floodgate/pages';

export const useReservationListTexts = buyerTextsOf('reservationList', {
  en: {
    yours: 'Your reservations',
    /** Cancelled and lapsed ones. */
    earlier: (count: number) => `Earlier reservations (${count})`,
  },
  'zh-CN': {
    yours: '您抢到的商品',
    earlier: (count) => `之前的记录（${count}）`,
  },
});

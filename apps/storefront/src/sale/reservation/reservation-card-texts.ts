import { buyerTextsOf } from '@floodgate/pages';

export const useReservationCardTexts = buyerTextsOf('reservationCard', {
  en: {
    again: 'Reserve again',
    cancelSure: 'Let it go',
    cancelHint: 'Somebody else can then have it.',
    ahead: (count: number) => `${count} ahead of you. Nothing more to do: it is reserved.`,
  },
  'zh-CN': {
    again: '重新抢购',
    cancelSure: '放弃',
    cancelHint: '放弃后，其他人可以购买。',
    ahead: (count) => `前面还有 ${count} 单。商品已为您保留，请稍候。`,
  },
});

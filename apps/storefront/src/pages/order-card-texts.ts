import { buyerTextsOf } from '@floodgate/pages';

export const useCardTexts = buyerTextsOf('orderCard', {
  en: { total: 'Total', refunded: (count: number) => `${count} refunded` },
  'zh-CN': { total: '合计', refunded: (count) => `已退款 ${count} 件` },
});

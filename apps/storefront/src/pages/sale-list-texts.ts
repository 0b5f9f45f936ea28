import { buyerTextsOf } from '@floodgate/pages';

export const useSaleListTexts = buyerTextsOf('saleList', {
  en: {
    noSales: 'No sales right now',
    noSalesHint: 'New sales will appear here.',
    ended: 'Recently ended',
  },
  'zh-CN': {
    noSales: '暂无活动',
    noSalesHint: '新活动敬请期待。',
    ended: '往期活动',
  },
});

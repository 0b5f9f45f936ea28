import { buyerTextsOf } from '@floodgate/pages';

export const useSaleListTexts = buyerTextsOf('saleList', {
  en: {
    noSales: 'No sales right now',
    noSalesHint: 'New sales will appear here.',
    ended: 'Recently ended',
  },
  'zh-CN': {
    noSales: '目前没有活动',
    noSalesHint: '新活动会自动显示在这里。',
    ended: '近期结束',
  },
});

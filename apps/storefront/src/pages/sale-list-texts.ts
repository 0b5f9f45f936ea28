import { buyerTextsOf } from '@floodgate/pages';

export const useSaleListTexts = buyerTextsOf('saleList', {
  en: {
    noSales: 'No sale at the moment',
    noSalesHint: 'The next one will appear here by itself.',
    ended: 'Recently ended',
  },
  'zh-CN': {
    noSales: '目前没有活动',
    noSalesHint: '新活动会自动显示在这里。',
    ended: '近期结束',
  },
});

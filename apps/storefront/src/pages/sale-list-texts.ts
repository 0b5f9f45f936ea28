import { buyerTextsOf } from '@floodgate/pages';

export const useSaleListTexts = buyerTextsOf('saleList', {
  en: {
    noSales: 'No sales right now',
    noSalesHint: 'New sales will appear here.',
    ended: 'Recently ended',
    toOpenSession: 'Another session is open. Shop now',
    toNextSession: (time: string) => `See the next session: ${time}`,
  },
  'zh-CN': {
    noSales: '暂无活动',
    noSalesHint: '新活动敬请期待。',
    ended: '往期活动',
    toOpenSession: '新场次已开抢，去看看',
    toNextSession: (time) => `查看下一场：${time}`,
  },
});

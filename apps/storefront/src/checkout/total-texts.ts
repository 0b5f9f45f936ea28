import { buyerTextsOf } from '@floodgate/pages';

export const useTotalTexts = buyerTextsOf('total', { en: { total: 'Total' }, 'zh-CN': { total: '合计' } });

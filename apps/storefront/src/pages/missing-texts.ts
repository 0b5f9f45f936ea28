import { buyerTextsOf } from '@floodgate/pages';

export const useMissingTexts = buyerTextsOf('missingPage', {
  en: { title: 'Page not found', hint: 'The link may be incomplete or out of date.' },
  'zh-CN': { title: '页面不存在', hint: '链接可能不完整，或已失效。' },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useZoomTexts = buyerTextsOf('zoom', {
  en: { close: 'Close', previous: 'Previous picture', next: 'Next picture' },
  'zh-CN': { close: '关闭', previous: '上一张', next: '下一张' },
});

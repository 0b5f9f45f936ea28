import { buyerTextsOf } from '@floodgate/pages';

export const useChoiceBarTexts = buyerTextsOf('choiceBar', {
  en: {
    reserveAll: 'Reserve all',
    clear: 'Clear',
    reserveOne: 'Reserve',
    cancelRequest: 'Cancel request',
    take: (count: number) => `Change to ${count}`,
  },
  'zh-CN': {
    reserveAll: '一起抢购',
    clear: '清空',
    reserveOne: '立即抢购',
    cancelRequest: '取消预约',
    take: (count) => `改为 ${count} 件`,
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useChoiceBarTexts = buyerTextsOf('choiceBar', {
  en: {
    reserveAll: 'Reserve all',
    clear: 'Clear',
    reserveOne: 'Reserve',
    cancelRequest: 'Cancel request',
    leave: {
      question: "You'll lose your place in line. Leave anyway?",
      keep: 'Stay in line',
      confirm: 'Leave the queue',
    },
    take: (count: number) => `Change to ${count}`,
  },
  'zh-CN': {
    reserveAll: '一起抢购',
    clear: '清空',
    reserveOne: '立即抢购',
    cancelRequest: '取消预约',
    leave: { question: '退出后将失去当前的排队位置，确定退出吗？', keep: '继续排队', confirm: '退出排队' },
    take: (count) => `改为 ${count} 件`,
  },
});

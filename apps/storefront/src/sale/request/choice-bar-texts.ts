import { buyerTextsOf } from '@floodgate/pages';

export const useChoiceBarTexts = buyerTextsOf('choiceBar', {
  en: {
    reserveAll: 'Reserve all',
    clear: 'Clear',
    reserveOne: 'Reserve',
    cancelRequest: 'Leave the queue',
    leaveWaitlist: 'Leave the waitlist',
    leave: {
      question: "You'll lose your place. Leave anyway?",
      keep: 'Keep my place',
      confirm: 'Leave the queue',
    },
    take: (count: number) => `Change to ${count}`,
    replace: {
      overLimit: "That's over the purchase limit.",
      question: (titles: string[]) => `Remove ${titles.join(', ')} to make room for this?`,
      keep: 'Keep',
      confirm: 'Replace',
    },
  },
  'zh-CN': {
    reserveAll: '合并抢购',
    clear: '清空',
    reserveOne: '立即抢购',
    cancelRequest: '退出排队',
    leaveWaitlist: '退出候补',
    leave: { question: '退出后排队名次将失效，确定退出吗？', keep: '再等等', confirm: '确定退出' },
    take: (count) => `改为 ${count} 件`,
    replace: {
      overLimit: '已超出限购数量。',
      question: (titles) => `要用这件商品替换“${titles.join('”、“')}”吗？`,
      keep: '保留',
      confirm: '替换',
    },
  },
});

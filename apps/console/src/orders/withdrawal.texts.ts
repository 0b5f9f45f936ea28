import { textsOf } from '@floodgate/pages';

export const useWithdrawalTexts = textsOf({
  en: {
    withdrew: 'Buyer withdrew',
    filter: 'Withdrawals',
    titles: {
      open: 'The buyer withdrew from the purchase',
      refunded: 'Withdrawal refunded',
      answered: 'Withdrawal answered',
    },
    reason: (reason: string) => `Reason: ${reason}`,
    next: 'Nothing is refunded automatically. Refund these items, or answer the buyer.',
    answer: 'Mark as answered',
    answerTitle: 'Mark this withdrawal as answered?',
    answerHint: 'It leaves To do, and the warnings before shipping end. No money moves, and the buyer gets no email.',
    answered: 'Marked as answered',
    doNotShip: (items: string) => `Check before you ship: the buyer withdrew from ${items}.`,
    slips: (count: number) =>
      `${count === 1 ? '1 order has' : `${count} orders have`} an open withdrawal. The slips are marked.`,
    terms: 'Terms',
    termsLink: 'Terms of sale',
  },
  'zh-CN': {
    withdrew: '买家已撤销',
    filter: '买家撤销',
    titles: { open: '买家已撤销购买', refunded: '撤销已退款', answered: '撤销已答复' },
    reason: (reason) => `原因：${reason}`,
    next: '系统不会自动退款。请为这些商品退款，或答复买家。',
    answer: '标记为已答复',
    answerTitle: '将此撤销标记为已答复？',
    answerHint: '它将从待办中移除，发货前不再提醒。不会退款，也不会给买家发送邮件。',
    answered: '已标记为已答复',
    doNotShip: (items) => `发货前请核实：买家已撤销购买 ${items}。`,
    slips: (count) => `${count} 个订单有待处理的撤销，装箱单上已标出。`,
    terms: '条款',
    termsLink: '销售条款',
  },
});

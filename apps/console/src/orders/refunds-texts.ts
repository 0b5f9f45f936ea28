import { textsOf } from '@floodgate/pages';

export const useRefundTexts = textsOf({
  en: {
    refunded: 'Refunded',
    kept: 'Net payment',
    ofAmount: (amount: string) => `${amount} refunded`,
    chargedBack: 'Charged back',
    chargedBackOf: (amount: string) => `${amount} charged back`,
    any: 'Refunds',
    failed: 'Refund failed',
    failedHint: (amount: string) =>
      `A refund of ${amount} didn’t reach the buyer. Your platform team can retry it or mark it as paid another way.`,
    settle: 'Resolve',
  },
  'zh-CN': {
    refunded: '已退款',
    kept: '实收',
    ofAmount: (amount) => `已退 ${amount}`,
    chargedBack: '银行拒付',
    chargedBackOf: (amount) => `拒付 ${amount}`,
    any: '退款',
    failed: '退款失败',
    failedHint: (amount) => `一笔 ${amount} 的退款未到账。平台运营人员可以重新退款，或记录已通过其他方式退还。`,
    settle: '去处理',
  },
});

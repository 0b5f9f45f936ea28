import { textsOf } from '@floodgate/pages';

export const useRefundTexts = textsOf({
  en: {
    refunded: 'Refunded',
    kept: 'Kept',
    ofAmount: (amount: string) => `${amount} refunded`,
    failed: 'Refund failed',
    failedHint: (amount: string) =>
      `A refund of ${amount} did not reach the buyer. An operator of the platform can send it again, or record that it was paid in another way.`,
    settle: 'Settle it',
  },
  'zh-CN': {
    refunded: '已退款',
    kept: '实收',
    ofAmount: (amount) => `已退 ${amount}`,
    failed: '退款失败',
    failedHint: (amount) => `一笔 ${amount} 的退款未到账。平台运营人员可以重新退款，或记录已通过其他方式退还。`,
    settle: '去处理',
  },
});

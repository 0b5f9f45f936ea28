import { textTable } from '@floodgate/client';

export const confirmationTexts = textTable('buyerWithdrawalMails', {
  en: {
    heading: 'We have received your withdrawal',
    received: (order: string, at: string) =>
      `You withdrew from the purchase of the items below (order ${order}) on ${at}.`,
    next: 'We will take care of the return and your refund. Keep this email as your confirmation.',
    reason: 'Your reason',
  },
  'zh-CN': {
    heading: '我们已收到您的撤销声明',
    received: (order, at) => `您已于 ${at} 撤销购买以下商品（订单 ${order}）。`,
    next: '我们将为您处理退货和退款。请保留本邮件作为确认。',
    reason: '撤销原因',
  },
});

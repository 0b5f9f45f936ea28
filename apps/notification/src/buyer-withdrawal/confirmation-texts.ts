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
    heading: '退货（撤销合同）申请已收到',
    received: (order, at) => `您已于 ${at} 申请退货，撤销以下商品的购买合同（订单号 ${order}）。`,
    next: '商家将为您办理退货退款，请保留本邮件作为凭证。',
    reason: '退货原因',
  },
});

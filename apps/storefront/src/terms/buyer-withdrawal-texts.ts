import { buyerTextsOf } from '@floodgate/pages';

/** The two buttons have the words of article 11a of the EU's Directive 2011/83. */
export const useBuyerWithdrawalTexts = buyerTextsOf('buyerWithdrawal', {
  en: {
    withdraw: 'Withdraw from contract here',
    confirm: 'Confirm withdrawal',
    confirming: 'Sending…',
    title: (order: string) => `Withdraw from order ${order}`,
    account: (account: string) => `Your account: ${account}`,
    units: 'Items to withdraw',
    noUnits: 'Choose at least one item.',
    reason: 'Reason (optional)',
    byMail: (address: string | null) =>
      `We'll email ${address ? `the confirmation to ${address}` : 'you a confirmation'}.`,
    noMail: "We can't email you a confirmation. It will appear here, so please save or print this page.",
    hint: 'The shop handles the return and your refund.',
    keep: 'Keep my order',
    received: 'Withdrawal received',
    yourReason: (reason: string) => `Reason: ${reason}`,
    states: {
      open: 'The shop will contact you or send your refund.',
      refunded: 'The shop has issued your refund.',
      answered: 'The shop has marked it as answered.',
    },
    settledFree: 'The shop has processed it. These items were free, so there is no refund.',
  },
  'zh-CN': {
    withdraw: '申请退货（撤销合同）',
    confirm: '确认撤销',
    confirming: '正在提交…',
    title: (order) => `撤销订单 ${order}`,
    account: (account) => `您的账号：${account}`,
    units: '要撤销的商品',
    noUnits: '请至少选择一件商品。',
    reason: '原因（选填）',
    byMail: (address) => (address ? `确认邮件将发送至 ${address}。` : '确认信息将发送至您的邮箱。'),
    noMail: '无法发送确认邮件，确认信息将显示在本页，请截图或打印留存。',
    hint: '退货和退款由商家处理。',
    keep: '保留订单',
    received: '撤销申请已提交',
    yourReason: (reason) => `原因：${reason}`,
    states: { open: '商家会联系您或为您退款。', refunded: '商家已发起退款。', answered: '商家已答复。' },
    settledFree: '商家已处理，免费商品不涉及退款。',
  },
});

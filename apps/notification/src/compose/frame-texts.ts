import { textTable } from '@floodgate/client';

/** The texts around a mail, in which the shop speaks of itself. */
export const frameTexts = textTable('shopMails', {
  en: {
    address: 'Shipping address',
    contact: 'Contact details',
    dontForward:
      "Please don't forward this email. Anyone with its link can open your order, add an address or cancel it.",
    seller: 'Seller',
    taxNumber: (number: string) => `Tax number: ${number}`,
    questions: (address: string) => `Questions? Reply to this email, or write to ${address}.`,
    links: { imprintUrl: 'Legal notice', termsUrl: 'Terms', returnsUrl: 'Returns', privacyUrl: 'Privacy' },
    terms: 'Terms and right of withdrawal',
    agreed: (version: string | null) => `Our terms${version ? ` (version ${version})` : ''} apply to your order.`,
    withdraw: 'They explain your right of withdrawal. You can withdraw from a paid order on your order page.',
    keep: 'The full text is at the end of this email. Please keep it for your records.',
    fullText: 'Terms of your order',
    testMark: '[Test]',
    testNotice: 'This is a test email with sample data. No action is needed.',
  },
  'zh-CN': {
    address: '收货地址',
    contact: '联系方式',
    dontForward: '请勿转发本邮件，以免他人通过链接查看或取消您的订单、填写收货地址。',
    seller: '卖家',
    taxNumber: (number) => `税号：${number}`,
    questions: (address) => `如有疑问，请直接回复本邮件，或发送邮件至 ${address}。`,
    links: { imprintUrl: '商家信息', termsUrl: '服务条款', returnsUrl: '退换货政策', privacyUrl: '隐私政策' },
    terms: '服务条款与退货须知',
    agreed: (version) => `本订单适用本店服务条款${version ? `（版本 ${version}）` : ''}。`,
    withdraw: '退货（撤销合同）的期限和条件以条款为准，付款后可在订单详情中申请。',
    keep: '条款全文附在本邮件末尾，请妥善保存。',
    fullText: '本订单适用的条款',
    testMark: '[测试]',
    testNotice: '这是一封测试邮件，内容仅为示例，请忽略。',
  },
});

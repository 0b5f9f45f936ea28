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
    dontForward: '请勿转发本邮件。任何人都可以通过其中的链接打开您的订单、填写地址或取消订单。',
    seller: '卖家',
    taxNumber: (number) => `税号：${number}`,
    questions: (address) => `如有疑问，请直接回复本邮件，或发送邮件至 ${address}。`,
    links: { imprintUrl: '经营者信息', termsUrl: '销售条款', returnsUrl: '退货政策', privacyUrl: '隐私政策' },
    terms: '条款及撤销权',
    agreed: (version) => `您的订单适用本店的销售条款${version ? `（版本 ${version}）` : ''}。`,
    withdraw: '撤销权的期限和条件以条款为准，已付款的订单可在订单页面撤销。',
    keep: '条款全文附在本邮件末尾，请妥善保存。',
    fullText: '本订单适用的条款',
    testMark: '[测试]',
    testNotice: '这是一封测试邮件，内容均为示例，您无需进行任何操作。',
  },
});

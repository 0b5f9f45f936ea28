import { textTable } from '@floodgate/client';

export const savedAddressTexts = textTable('savedAddressMails', {
  en: {
    heading: 'Check the details saved for your order',
    saved: (at: string) => `The details below were saved on ${at}, through the link in our earlier email.`,
    ifYours: "If they're yours, there's no need to change anything.",
    ifNot:
      "If they aren't, someone else has your link and could receive your order. Log in and change them right away, or contact the shop.",
  },
  'zh-CN': {
    heading: '请核对收货信息',
    saved: (at) => `您的订单于 ${at}通过邮件链接保存了以下收货信息。`,
    ifYours: '如信息无误，无需修改。',
    ifNot: '如非本人操作，说明链接已泄露，商品可能被他人冒领，请立即登录修改或联系商家。',
  },
});

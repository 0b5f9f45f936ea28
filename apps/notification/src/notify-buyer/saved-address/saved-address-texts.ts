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
    heading: '请核对订单的收货信息',
    saved: (at) => `以下信息已于 ${at} 通过我们此前邮件中的链接保存。`,
    ifYours: '如果是您本人的信息，则无需修改。',
    ifNot: '如果不是，说明他人已获得您的链接，并可能收到您的商品。请立即登录修改，或联系商家。',
  },
});

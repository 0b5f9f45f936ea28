import { buyerTextsOf } from '@floodgate/pages';

interface ProviderTexts {
  means: (names: string) => string;
  atPickup: string;
  inShop: string;
  openInTab: string;
  names: Record<string, [name: string, hint: string]>;
}

const english: ProviderTexts = {
  means: (names) => `Payment methods: ${names}`,
  openInTab: 'Open payment in a new tab',
  atPickup: "You'll pay at pickup.",
  inShop: "You'll pay in the shop's own checkout.",
  names: {
    alipay: ['Alipay', 'Balance, card or Huabei'],
    'wechat-pay': ['WeChat Pay', 'Balance or bank card'],
    stripe: ['Card', 'Visa, Mastercard'],
    sandbox: ['Test payment', "You won't be charged"],
    'sandbox-2': ['Second test payment', "You won't be charged"],
  },
};

const chinese: ProviderTexts = {
  means: (names) => `支付方式：${names}`,
  openInTab: '在新窗口中付款',
  atPickup: '取货时付款。',
  inShop: '请在商家的商城付款。',
  names: {
    alipay: ['支付宝', '余额、银行卡或花呗'],
    'wechat-pay': ['微信支付', '零钱或银行卡'],
    stripe: ['信用卡', 'Visa、万事达卡等'],
    sandbox: ['测试支付', '不会扣款'],
    'sandbox-2': ['测试支付 2', '不会扣款'],
  },
};

export const useProviderTexts = buyerTextsOf('providers', { en: english, 'zh-CN': chinese });

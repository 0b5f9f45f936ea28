import { buyerTextsOf } from '@floodgate/pages';

/** Only pages of sales with terms of shipping load these texts. */
export const useShippingTexts = buyerTextsOf('shipping', {
  en: {
    shipping: 'Shipping',
    free: 'Free',
    freeShipping: 'Free shipping',
    fee: (amount: string) => `Shipping: ${amount} per order`,
    freeFrom: (amount: string) => `Free shipping from ${amount}`,
    only: (countries: string) => `Ships only to ${countries}`,
    many: (count: number) => `Ships to ${count} countries`,
    included: (amount: string) => `incl. ${amount} shipping`,
  },
  'zh-CN': {
    shipping: '运费',
    free: '包邮',
    freeShipping: '包邮',
    fee: (amount) => `运费：每单 ${amount}`,
    freeFrom: (amount) => `满 ${amount} 包邮`,
    only: (countries) => `仅配送至${countries}`,
    many: (count) => `配送至 ${count} 个国家和地区`,
    included: (amount) => `含运费 ${amount}`,
  },
});

import { textsOf } from '@floodgate/pages';

export const useTaxTexts = textsOf({
  en: {
    forAll: 'VAT rate for all products (%)',
    forAllHint: 'Included in prices. You can override it per product until shortly before the sale opens.',
    none: 'not set',
    title: 'VAT included',
    rate: 'VAT rate',
    net: 'Net',
    tax: 'VAT',
    gross: 'Gross',
    refunded: 'Refunded',
    kept: 'After refunds',
  },
  'zh-CN': {
    forAll: '所有商品的增值税率（%）',
    forAllHint: '已含在价格中。每件商品可单独设置。活动开始前不久税率将锁定。',
    none: '未注明',
    title: '所含增值税',
    rate: '税率',
    net: '不含税金额',
    tax: '税额',
    gross: '含税金额',
    refunded: '已退款',
    kept: '实收',
  },
});

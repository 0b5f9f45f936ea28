import { buyerTextsOf } from '@floodgate/pages';

export const usePriceChangeTexts = buyerTextsOf('priceChange', {
  en: {
    title: 'The price has changed',
    before: 'Previous total',
    now: 'New total',
    withShipping: 'Both totals include shipping.',
    nothingOrdered: "We'll only place your order if you accept the new price.",
    keepsPlace: "You'll keep your place.",
    accept: (total: string) => `Continue at ${total}`,
  },
  'zh-CN': {
    title: '价格有变动',
    before: '变动前',
    now: '变动后',
    withShipping: '以上金额均含运费。',
    nothingOrdered: '未经您确认，不会按新价格下单。',
    keepsPlace: '排队名次不变。',
    accept: (total) => `按 ${total} 继续购买`,
  },
});

import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

export const useQuestionTexts = textsOf({
  en: {
    currency: 'Which currency are the prices in?',
    severalCurrencies: (price: string) => `Prices such as “${price}” can be in more than one.`,
    noCurrency: (price: string) => `Prices such as “${price}” do not name a currency.`,
    otherCurrency: 'Other',
    meaning: (cell: string, row: string) => `What does “${cell}” in row ${row} mean?`,
    forAll: (cells: number) => `Your answer applies to ${counted(cells, 'cell')}.`,
    units: (count: number) => counted(count, 'unit'),
    factor: (word: string) => `1 ${word} =`,
    factorOf: (word: string) => `How much is 1 ${word}?`,
    numerals: (cell: string, meaning: string) => `“${cell}” is read as ${meaning}.`,
    round: (hasCents: boolean): string => (hasCents ? 'Round the prices to cents?' : 'Round the prices?'),
    roundHint: (cells: number) => `${counted(cells, 'price has', 'prices have')} more decimals than the currency.`,
    doRound: 'Yes, round them',
    free: (products: number): string => (products === 1 ? 'Is this product free?' : 'Are these products free?'),
    freeHint: (rows: string, count: number) => `The price is 0 in ${count === 1 ? 'row' : 'rows'} ${rows}.`,
    isFree: 'Yes, buyers pay nothing',
    correct: 'No, I will correct it',
    open: 'Answer the questions to see what will be sold.',
    result: (products: number, variants: number, units: number, lowest: string, highest: string) =>
      `${counted(products, 'product')}${variants > 0 ? ` (${counted(variants, 'variant')})` : ''}, ${counted(units, 'unit')}, ${lowest === highest ? `at ${lowest}` : `from ${lowest} to ${highest}`}.`,
  },
  'zh-CN': {
    currency: '价格使用哪种货币？',
    severalCurrencies: (price) => `“${price}”等价格可能是不同的货币。`,
    noCurrency: (price) => `“${price}”等价格未注明货币。`,
    otherCurrency: '其他货币',
    meaning: (cell, row) => `第 ${row} 行的“${cell}”是多少？`,
    forAll: (cells) => `您的选择适用于 ${formatCount(cells)} 个同类单元格。`,
    units: (count) => `${formatCount(count)} 件`,
    factor: (word) => `1 ${word} =`,
    factorOf: (word) => `1 ${word}是多少？`,
    numerals: (cell, meaning) => `“${cell}”按 ${meaning}计。`,
    round: (hasCents) => (hasCents ? '将价格四舍五入到分？' : '将价格四舍五入？'),
    roundHint: (cells) => `${formatCount(cells)} 个价格的小数位数过多。`,
    doRound: '是，四舍五入',
    free: (products) => (products === 1 ? '这件商品免费吗？' : '这些商品免费吗？'),
    freeHint: (rows) => `第 ${rows} 行的售价为 0。`,
    isFree: '是，买家无需付款',
    correct: '不，我来修改',
    open: '回答问题后即可看到将要出售的内容。',
    result: (products, variants, units, lowest, highest) =>
      `${formatCount(products)} 种商品${variants > 0 ? `（${formatCount(variants)} 个规格）` : ''}，共 ${formatCount(units)} 件，售价 ${lowest === highest ? lowest : `${lowest} 至 ${highest}`}。`,
  },
});

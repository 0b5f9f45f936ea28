import { textsOf } from '@floodgate/pages';

export const useFileQuestionTexts = textsOf({
  en: {
    prices: {
      cents: { title: 'Are the prices in cents?', yes: 'Yes, 1290 means 12.90', no: 'No, 1290 means 1,290.00' },
      net: {
        title: 'Should VAT be added to the prices?',
        yes: 'Yes, they are net prices',
        no: 'No, buyers pay these prices',
      },
      discount: {
        title: 'Should the discount be taken off the prices?',
        yes: 'Yes, take it off',
        no: 'No, buyers pay these prices',
      },
      ended: {
        title: 'Some sale prices have ended. Which price applies?',
        yes: 'The regular price',
        no: 'The old sale price',
      },
      upcoming: {
        title: 'Some sale prices have not started yet. Which price applies?',
        yes: 'The regular price',
        no: 'The sale price',
      },
    },
    says: (text: string) => `The file says “${text}”.`,
    notInExport: (shop: string) => `An export of ${shop} does not say whether its prices include VAT.`,
    variants: (cell: string, row: string) => `What does “${cell}” in row ${row} mean?`,
    variantsHint: 'Your answer applies to all such cells.',
    several: (count: number) => `${count} variants`,
    each: (units: string) => (units ? `Units of each: ${units}` : 'Each has the same units'),
    typed: 'I will type the units',
    one: 'One variant',
  },
  'zh-CN': {
    prices: {
      cents: { title: '价格的单位是“分”吗？', yes: '是，1290 表示 12.90', no: '否，1290 表示 1,290.00' },
      net: { title: '价格需要加上增值税吗？', yes: '需要，这是不含税价', no: '不需要，买家按此价付款' },
      discount: { title: '需要从价格中扣除折扣吗？', yes: '需要，扣除折扣', no: '不需要，买家按此价付款' },
      ended: { title: '部分促销价已过期，使用哪个价格？', yes: '常规售价', no: '已过期的促销价' },
      upcoming: { title: '部分促销价尚未生效，使用哪个价格？', yes: '常规售价', no: '促销价' },
    },
    says: (text) => `文件中写着“${text}”。`,
    notInExport: (shop) => `${shop} 导出的文件未注明价格是否含税。`,
    variants: (cell, row) => `第 ${row} 行的“${cell}”是什么意思？`,
    variantsHint: '您的选择适用于所有同类单元格。',
    several: (count) => `${count} 个规格`,
    each: (units) => (units ? `每个规格的数量：${units}` : '每个规格数量相同'),
    typed: '我来填写数量',
    one: '一个规格',
  },
});

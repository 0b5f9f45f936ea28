import { buyerTextsOf } from '@floodgate/pages';

export const useChoiceBarTexts = buyerTextsOf('choiceBar', {
  en: {
    reserveAll: 'Reserve all',
    clear: 'Clear',
    reserveOne: 'Reserve',
    willReserve: 'We reserve this for you at your turn. Keep this page open.',
    reserveIfBack: 'We can only reserve this if units come back by your turn.',
    goneOf: (item: string) => `${item} is sold out.`,
    fewOf: (item: string, count: number) => `Only ${count} left of ${item}.`,
    take: (count: number) => `Change to ${count}`,
    chooseAnother: 'Choose another',
  },
  'zh-CN': {
    reserveAll: '一起抢购',
    clear: '清空',
    reserveOne: '立即抢购',
    willReserve: '轮到您时会自动为您抢购，请不要关闭页面。',
    reserveIfBack: '轮到您时若有库存释放，才能为您抢购。',
    goneOf: (item) => `${item} 已售罄。`,
    fewOf: (item, count) => `${item} 仅剩 ${count} 件。`,
    take: (count) => `改为 ${count} 件`,
    chooseAnother: '换一个',
  },
});

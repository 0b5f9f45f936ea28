import { buyerTextsOf } from '@floodgate/pages';

export const useChoiceBarTexts = buyerTextsOf('choiceBar', {
  en: {
    reserveAll: 'Reserve all',
    clear: 'Clear',
    reserveOne: 'Reserve',
    willReserve: 'We reserve this for you at your turn. Keep this page open.',
    reserveIfBack: 'We reserve this for you if units come back and it is your turn. Keep this page open.',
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
    reserveIfBack: '若有库存释放且轮到您，会自动为您抢购，请不要关闭页面。',
    goneOf: (item) => `${item} 已售罄。`,
    fewOf: (item, count) => `${item} 仅剩 ${count} 件。`,
    take: (count) => `改为 ${count} 件`,
    chooseAnother: '换一个',
  },
});

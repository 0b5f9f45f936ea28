import { buyerTextsOf } from '@floodgate/pages';

export const useSeveralTexts = buyerTextsOf('severalProducts', {
  en: {
    overview: 'All items',
    others: 'More in this sale',
    /** On the tile of a product with variants. */
    chooseSize: 'Choose size',
    chooseOptions: 'Choose options',
    view: 'View',
  },
  'zh-CN': {
    overview: '全部商品',
    others: '本场其他商品',
    chooseSize: '选尺码',
    chooseOptions: '选规格',
    view: '去看看',
  },
});

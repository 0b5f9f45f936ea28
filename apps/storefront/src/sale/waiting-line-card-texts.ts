import { buyerTextsOf } from '@floodgate/pages';

export const useWaitingLineCardTexts = buyerTextsOf('lineCard', {
  en: {
    yourPlace: 'Your place',
    /** For a buyer without a place who may have one from another device. */
    joinedElsewhere: 'Do you have a place from another device?',
    recallPlace: 'Show it here',
    chooseNow: 'Choose an item now, and this page reserves it for you at your turn.',
    sound: 'Play a sound at my turn',
  },
  'zh-CN': {
    yourPlace: '您的排队号',
    joinedElsewhere: '已在其他设备上取号？',
    recallPlace: '在此显示',
    chooseNow: '现在选好商品，轮到您时，本页面会自动为您抢购。',
    sound: '轮到我时播放提示音',
  },
});

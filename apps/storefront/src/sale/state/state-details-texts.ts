import { buyerTextsOf } from '@floodgate/pages';

export const useDetailTexts = buyerTextsOf('stateDetails', {
  en: {
    yourPlace: 'Your place',
    /** For a buyer without a place who may have one from another device. */
    joinedElsewhere: 'Do you have a place from another device?',
    recallPlace: 'Show it here',
    chooseNow: 'Choose an item now, and this page reserves it for you at your turn.',
    sound: 'Play a sound at my turn',
    placeOnList: 'Your place on the list',
    /** More than a thousand people are ahead. */
    farBehind: 'Very many people are ahead of you.',
    wishRemoved: 'You are no longer on the list. This happens if you leave it, or reach a limit of this sale.',
    timeToPay: (duration: string) => `You then have ${duration} to pay.`,
    unwish: 'Take me off the list',
  },
  'zh-CN': {
    yourPlace: '您的排队号',
    joinedElsewhere: '已在其他设备上取号？',
    recallPlace: '在此显示',
    chooseNow: '现在选好商品，轮到您时，本页面会自动为您抢购。',
    sound: '轮到我时播放提示音',
    placeOnList: '您的候补顺序',
    farBehind: '您前面的人非常多。',
    wishRemoved: '您已不在候补名单中。退出候补或达到本场活动的限购后，候补会被取消。',
    timeToPay: (duration) => `届时请在 ${duration}内付款。`,
    unwish: '退出候补',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useWaitlistCardTexts = buyerTextsOf('wishCard', {
  en: {
    placeOnList: 'Your place on the list',
    wished: (items: string, payWithin: string) =>
      `If others do not pay for ${items}, we reserve one for you and tell you. You then have ${payWithin} to pay.`,
    /** More than a thousand people are ahead. */
    farBehind: 'Very many people are ahead of you.',
    wishRemoved: 'You are no longer on the list. This happens if you leave it, or reach a limit of this sale.',
    unwish: 'Take me off the list',
  },
  'zh-CN': {
    placeOnList: '您的候补顺序',
    wished: (items, payWithin) => `如果有人未付款，我们会为您保留 ${items}，并通知您。届时请在 ${payWithin}内付款。`,
    farBehind: '您前面的人非常多。',
    wishRemoved: '您已不在候补名单中。退出候补或达到本场活动的限购后，候补会被取消。',
    unwish: '退出候补',
  },
});

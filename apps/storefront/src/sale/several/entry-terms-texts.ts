import { buyerTextsOf } from '@floodgate/pages';

export const useEntryTermsTexts = buyerTextsOf('entryTerms', {
  en: {
    /** What a buyer who waits for several items gets. */
    gets: {
      any: 'You get one order, with whichever of these are available at your turn.',
      mainItem: 'You get one order, with whichever of these are available at your turn, but never just an extra.',
      everything: 'You get one order, once all of these are available at the same time.',
      essential: (items: string) => `You get one order, once we have ${items}, with whatever else is available.`,
    },
    everything: 'Only if I can get everything',
    extra: 'Extra',
    separate: 'Buying this now is a separate order. You keep your place.',
    otherVariant: (item: string) =>
      `You can buy one that's in stock instead of ${item}, and keep your place for the rest.`,
    oneUnpaid: 'If you order something else, pay for it right away. Your turn is skipped while it is unpaid.',
  },
  'zh-CN': {
    gets: {
      any: '排到您时，哪件有货就买哪件，只下一单。',
      mainItem: '排到您时哪件有货买哪件，只下一单，不单买搭配商品。',
      everything: '以上商品同时有货时，才会为您下单。',
      essential: (items) => `${items} 有货时才会下单，其余商品有货则一并下单。`,
    },
    everything: '全部有货才下单',
    extra: '搭配商品',
    separate: '现在购买将单独下单，不影响排队。',
    otherVariant: (item) => `可改买有货的规格，不再等 ${item}，其余商品继续排队。`,
    oneUnpaid: '如另购其他商品，请尽快付款，否则排到您时将被跳过。',
  },
});

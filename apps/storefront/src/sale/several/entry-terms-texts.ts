import { buyerTextsOf } from '@floodgate/pages';

export const useEntryTermsTexts = buyerTextsOf('entryTerms', {
  en: {
    essential: 'Must have',
    waitsForEssentials: "We'll only order once your must-haves are available, and include whatever else is in stock.",
    oneUnpaid: 'If you order something else, pay for it right away. Your turn is skipped while it is unpaid.',
  },
  'zh-CN': {
    essential: '必买',
    waitsForEssentials: '勾选的商品都有货时才会下单，其余商品有货则一并下单。',
    oneUnpaid: '如另购其他商品，请尽快付款，否则排到您时将被跳过。',
  },
});

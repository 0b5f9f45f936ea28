import { buyerTextsOf } from '@floodgate/pages';

export const useDetailTexts = buyerTextsOf('stateDetails', {
  en: {
    yourPlace: 'Your number',
    drawProof: 'Verify the order of the queue',
    aboutNumber:
      'Numbers cover all items and never change, so yours can be used to verify that nobody jumped the queue. Only people waiting for the same item are ahead of you.',
    promise: "We'll reserve your items automatically if they're available when it's your turn.",
    sound: "Play a sound when it's my turn",
    exclusions: (count: string, entries: string) =>
      `The shop changed who is excluded from this sale after the draw (exclusions: ${count}, entries affected: ${entries}). The drawn order hasn't changed.`,
    exits: {
      left: "You've given up your place. Nothing was ordered.",
      ordered: "Your order had already been placed. You can cancel it below while it's unpaid.",
      removed: "You're no longer in the queue.",
    },
    missing: (items: string) => `Only part of your selection was available. Not ordered: ${items}.`,
  },
  'zh-CN': {
    yourPlace: '您的排队号',
    drawProof: '核验排队顺序',
    aboutNumber: '排队号由全场商品统一编排，始终不变，可用于核验是否有人插队。只有和您抢同一商品的人才会排在您前面。',
    promise: '排到您时如仍有货，将自动为您下单。',
    sound: '排到时响铃提醒',
    exclusions: (count, entries) =>
      `摇号后，商家调整了本场的限制参与名单（共 ${count} 项，涉及 ${entries} 条排队记录），摇号顺序不变。`,
    exits: {
      left: '已退出排队，未生成订单。',
      ordered: '退出前已为您下单。如不需要，可在付款前取消订单。',
      removed: '您的排队已结束。',
    },
    missing: (items) => `仅部分商品有货，以下商品未下单：${items}。`,
  },
});

import type { EndCause, ReleaseReason } from '@floodgate/contracts';
import type { LetterTexts } from './letter-texts.js';

const reasons: Record<ReleaseReason, string> = {
  'payment-timeout': '付款时间已过，您的预留已失效，无需付款。',
  'payment-declined': '您的付款被拒绝，预留已失效，无需付款。',
  'cancelled-by-buyer': '您已取消预留，无需付款。',
  'out-of-inventory': '非常抱歉：实际库存少于发售数量，我们无法保留您的订单。',
  'order-rejected': '非常抱歉：您的订单超出剩余数量或本场活动的限购数量，无需付款。',
  'sale-withdrawn': '非常抱歉：商家取消了本场活动，您的订单已结束。',
};
/** These say more than the order's reason. */
const causes: Partial<Record<string, string>> = {
  'cancelled-by-staff': '商家已取消您的预留，无需付款。',
  'cancelled-by-partner': '您的订单已在下单平台取消。',
  'not-collected': '您未在期限内取货，订单已结束，无需付款。',
  'units-missing': '非常抱歉：部分商品缺货，其余商品已作为新订单交付给您。',
  'codes-missing': '非常抱歉：兑换码已发完，我们无法保留您的订单。',
  'refunded-by-staff': '商家已为您退款，订单已结束。',
  'refunded-by-shop': '商家已为您退款，订单已结束。',
  'refunded-at-provider': '您的付款已由商家或银行撤回，订单已结束。',
  'refunded-by-partner': '您的订单已在下单平台退款，订单已结束。',
  refunded: '您的订单已结束。',
} satisfies Record<Exclude<EndCause, ReleaseReason>, string>;
const untilItArrives = '视银行而定，最长 10 个工作日到账。';

export const chinese: LetterTexts = {
  letters: {
    created: ({ amount, payBy, isFree, isPickup }) => ({
      heading: '已为您预留',
      sentences: [
        isFree || payBy === null
          ? '无需付款。'
          : isPickup
            ? `请在 ${payBy} 前到店取货，并当场付款 ${amount}。在此之前商品为您保留。`
            : `请在 ${payBy} 前付款 ${amount}，在此之前商品为您保留。`,
      ],
    }),
    paid: ({ amount, isFree, isPickup, payBy }) => ({
      heading: isFree ? '商品归您了' : '感谢您的付款',
      sentences: [
        isFree ? '无需付款。' : `已收到 ${amount}，商品归您了。`,
        ...(isFree && isPickup && payBy ? [`请在 ${payBy} 前到店取货。`] : []),
      ],
    }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) =>
      handedOver
        ? { heading: '您已取货', sentences: [`感谢您的光临。${isFree ? '' : `您已付款 ${amount}。`}`] }
        : {
            heading: '您的兑换码已备好',
            sentences: [
              '您购买的商品已交付。',
              '兑换码只在您的订单页面上显示，只有您能看到；即使他人读到这封邮件，也不会泄露。',
            ],
          },
    kept: () => ({
      heading: '商家取消了本场活动',
      sentences: [
        '您的订单在此之前已交付。您收到的商品仍归您所有，付款不会自动退还。',
        '如果您购买的是无法如期举行的演出或活动，请联系商家退款。',
      ],
    }),
    shipped: () => ({ heading: '您的订单已发货', sentences: ['商家已将您的包裹交给快递公司。'] }),
    delivered: () => ({ heading: '您的订单已送达', sentences: ['您的包裹已送达。如未收到，请联系商家。'] }),
    replaced: ({ order: { replacedBy } }) => ({
      heading: '您的付款虽晚，但仍然有效',
      sentences: [
        '您的付款已超过时限，但商品仍有剩余。',
        replacedBy === undefined ? '已为您生成新订单。' : `已为您生成新订单：${replacedBy}`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: '您的付款将退还',
      sentences: [`您的付款 ${returned} 超过时限或重复支付，正在退还给您。${untilItArrives}`],
    }),
    'part-refunded': ({ order: { part }, returned, returnedInAll, at }) => ({
      heading: '您的部分付款已退还',
      sentences: [
        `我们已于 ${at} 退还 ${returned}，${part?.items ? '这是部分商品的退款，其余商品不受影响。' : '您的订单保持不变。'}${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`至此共退还 ${returnedInAll}。`]),
      ],
    }),
    closed: ({ order: { reason, cause = '', refunded, paidBack, amount: price }, returned, returnedInAll, at }) => {
      const why = causes[cause] ?? (reason === null || paidBack ? '您的订单已结束。' : reasons[reason]);
      if (price > 0 && (refunded || paidBack))
        return {
          heading: '您的付款已退还',
          sentences: [
            why,
            `我们已于 ${at} 退还 ${returned}。${untilItArrives}`,
            ...(returnedInAll === null ? [] : [`连同此前的退款，${returnedInAll} 已全部退还。`]),
          ],
        };
      return { heading: '您的预留已失效', sentences: [why] };
    },
  },
  saleLetters: {
    moved: ({ opensAt, told }) => ({
      heading: '活动开始时间有变',
      sentences: [`活动将于 ${opensAt} 开始，而不是 ${told}。`, '您在队伍中的位置不变。'],
    }),
    'called-off': ({ told }) => ({
      heading: '商家取消了本场活动',
      sentences: [`原定于 ${told} 开始的活动不再举行，您无需进行任何操作。`],
    }),
  },
  goods: (quantity, title) => `${quantity} × ${title}`,
  names: { sale: '活动', amount: '金额', order: '订单', to: '收件人', carrier: '快递公司', trackingNumber: '运单号' },
  buttons: { pay: '去付款', codes: '查看兑换码', order: '查看订单' },
  noLink: '您可以在商店的订单列表中找到该订单。',
  show: '取货时请出示：',
};

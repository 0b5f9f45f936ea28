import type { MailTexts } from './mail-texts.js';

const untilItArrives = '视银行而定，最长 10 个工作日到账。';
const parts = {
  amount: '您的订单保持不变。',
  items: '这是部分商品的退款，其余商品不受影响。',
  allItems: '这是商品的退款，不含运费。',
  shipping: '这是运费的退款，您的订单保持不变。',
  itemsAndShipping: '这是部分商品和运费的退款。',
};

export const chinese: MailTexts = {
  letters: {
    created: ({ amount, payBy, isFree, isPickup }) => ({
      sentences:
        isFree || payBy === null
          ? ['无需付款。']
          : isPickup
            ? []
            : [`订单已为您保留，请在 ${payBy} 前支付 ${amount}，逾期将自动取消。`],
    }),
    'payment-due': ({ amount, payBy, isPickup }) => ({
      heading: '订单即将超时',
      sentences: isPickup
        ? ['您的订单尚未取货。']
        : [`订单仍为您保留，请在 ${payBy} 前支付 ${amount}，逾期将自动取消。`],
    }),
    extended: ({ amount, payBy }) => ({
      heading: '付款时间已延长',
      sentences: [`已为您延长付款时间，请在 ${payBy} 前支付 ${amount}，逾期将自动取消。`],
    }),
    paid: ({ amount, isFree }) => ({
      sentences: [isFree ? '无需付款。' : `感谢您的购买！我们已收到您支付的 ${amount}。`],
    }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) => ({
      sentences: [
        handedOver
          ? `感谢您的光临。${isFree ? '' : `您已付款 ${amount}。`}`
          : '请在订单页面查看兑换码。为保障安全，兑换码不会通过邮件发送。',
      ],
    }),
    kept: () => ({
      heading: '活动已取消，您的订单仍保留',
      sentences: [
        '您的订单已在活动取消前交付，商品无需退回，款项不会自动退还。',
        '如果您购买的是无法如期举行的演出或活动，请联系我们退款。',
      ],
    }),
    'address-missing': () => ({ sentences: ['感谢您的订购。请在订单页面填写收货地址。'] }),
    shipped: () => ({ sentences: ['我们已将您的包裹交给快递公司。'] }),
    delivered: () => ({ sentences: ['您的包裹已送达。如未收到，请联系我们。'] }),
    replaced: ({ replacedBy }) => ({
      heading: '逾期付款已受理，购买成功',
      sentences: [
        '您的付款虽已超时，但商品仍有库存。',
        replacedBy === null ? '已为您生成新订单，无需再次付款。' : `已为您生成新订单（${replacedBy}），无需再次付款。`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: '超时或重复支付的款项将退回',
      sentences: [`您支付的 ${returned} 属于超时或重复付款，将原路退回。${untilItArrives}`],
    }),
    'part-refunded': ({ partFor, returned, returnedInAll, at }) => ({
      sentences: [
        `我们已于 ${at} 退还 ${returned}，${parts[partFor]}${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`累计已退款 ${returnedInAll}。`]),
      ],
    }),
    closed: ({ isRefunded, returned, returnedInAll, at }) => ({
      sentences: isRefunded
        ? [
            `我们已于 ${at} 退还 ${returned}。${untilItArrives}`,
            ...(returnedInAll === null ? [] : [`连同此前的退款，${returnedInAll} 已全部退还。`]),
          ]
        : [],
    }),
  },
  saleLetters: {
    moved: ({ opensAt, told }) => ({
      heading: '开售时间有变',
      sentences: [`活动改为 ${opensAt} 开始，原定时间为 ${told}。`, '您的排位保持不变。'],
    }),
    'called-off': ({ told }) => ({
      heading: '活动已取消',
      sentences: [`很抱歉，原定于 ${told} 开始的活动已取消，您无需进行任何操作。`],
    }),
  },
  deadlines: {
    pay: (outcome, time) => `${outcome}！请在 ${time} 前付款`,
    collect: (outcome, time) => `${outcome}！请在 ${time} 前取货`,
  },
  goods: (quantity, title) => `${quantity} × ${title}`,
  names: { sale: '活动', order: '订单', orderedOn: '下单日期' },
  bill: {
    ordered: '订单明细',
    refund: '退款明细',
    subtotal: '商品小计',
    total: '合计',
    refunded: '本次退款',
    refundedBefore: '此前已退款',
    each: (price) => `单价 ${price}`,
    inclTax: '价格已含增值税。',
  },
  buttons: { pay: '去付款', address: '填写收货地址', codes: '查看兑换码', order: '查看订单', sale: '前往活动页面' },
  mayDecline: '如果不再需要，可以在订单页面取消订单。',
  chargedBack: (amount) => `您提出争议后，银行已撤回 ${amount}。如对这笔款项有疑问，请联系您的银行。`,
  noLink: '您可以在商店的订单列表中找到该订单。',
  show: '取货时请出示：',
};

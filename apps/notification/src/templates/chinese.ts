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
            : [`请在 ${payBy} 前付款 ${amount}，在此之前商品为您保留。`],
    }),
    paid: ({ amount, isFree }) => ({ sentences: [isFree ? '无需付款。' : `感谢您的购买，我们已收到 ${amount}。`] }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) => ({
      sentences: [
        handedOver
          ? `感谢您的光临。${isFree ? '' : `您已付款 ${amount}。`}`
          : '兑换码只在您的订单页面上显示，只有您能看到；即使他人读到这封邮件，也不会泄露。',
      ],
    }),
    kept: () => ({
      heading: '本场活动已取消',
      sentences: [
        '您的订单在此之前已交付。您收到的商品仍归您所有，付款不会自动退还。',
        '如果您购买的是无法如期举行的演出或活动，请联系我们退款。',
      ],
    }),
    'address-missing': () => ({ sentences: ['感谢您的订购。请在订单页面填写收货地址。'] }),
    shipped: () => ({ sentences: ['我们已将您的包裹交给快递公司。'] }),
    delivered: () => ({ sentences: ['您的包裹已送达。如未收到，请联系我们。'] }),
    replaced: ({ replacedBy }) => ({
      heading: '您的付款虽晚，但仍然有效',
      sentences: [
        '您的付款已超过时限，但商品仍有剩余。',
        replacedBy === null ? '已为您生成新订单。' : `已为您生成新订单：${replacedBy}`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: '您的付款将退还',
      sentences: [`您的付款 ${returned} 超过时限或重复支付，正在退还给您。${untilItArrives}`],
    }),
    'part-refunded': ({ partFor, returned, returnedInAll, at }) => ({
      sentences: [
        `我们已于 ${at} 退还 ${returned}，${parts[partFor]}${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`至此共退还 ${returnedInAll}。`]),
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
      heading: '活动开始时间有变',
      sentences: [`活动将于 ${opensAt} 开始，而不是 ${told}。`, '您在队伍中的位置不变。'],
    }),
    'called-off': ({ told }) => ({
      heading: '本场活动已取消',
      sentences: [`原定于 ${told} 开始的活动不再举行，您无需进行任何操作。`],
    }),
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
  noLink: '您可以在商店的订单列表中找到该订单。',
  show: '取货时请出示：',
};

import type { MailTexts } from './mail-texts.js';

const untilItArrives = '预计 10 个工作日内到账，具体以银行为准。';
const parts = {
  amount: '订单其他内容不受影响。',
  items: '本次为部分商品退款，其余商品不受影响。',
  allItems: '本次仅退货款，不含运费。',
  shipping: '本次仅退运费，商品不受影响。',
  itemsAndShipping: '本次退款含部分商品及运费。',
};

export const chinese: MailTexts = {
  letters: {
    created: ({ amount, payBy, isFree, isPickup }) => ({
      sentences:
        isFree || payBy === null
          ? ['无需付款。']
          : isPickup
            ? []
            : [`商品已为您保留，请在 ${payBy}前付款 ${amount}，超时订单将自动取消。`],
    }),
    'payment-due': ({ amount, payBy, isPickup }) => ({
      heading: '订单即将超时',
      sentences: isPickup
        ? ['您的订单还未取货，请尽快到店自提。']
        : [`您抢到的商品还未付款，请在 ${payBy}前付款 ${amount}，超时订单将自动取消。`],
    }),
    extended: ({ amount, payBy }) => ({
      heading: '付款时间已延长',
      sentences: [`商家已为您延长付款时间，请在 ${payBy}前付款 ${amount}，超时订单将自动取消。`],
    }),
    paid: ({ amount, isFree }) => ({
      sentences: [isFree ? '无需付款。' : `您已成功付款 ${amount}，感谢惠顾！`],
    }),
    fulfilled: ({ order: { handedOver }, amount, isFree }) => ({
      sentences: [
        handedOver
          ? `${isFree ? '' : `实付款 ${amount}。`}感谢惠顾，欢迎再次光临！`
          : '为保障安全，邮件中不显示券码，请前往订单详情查看。',
      ],
    }),
    kept: () => ({
      heading: '活动已取消，已交付订单不受影响',
      sentences: [
        '您的订单已在活动取消前交付，商品无需退回，不会自动退款。',
        '如所购演出或活动无法如期举行，请联系商家退款。',
      ],
    }),
    'address-missing': () => ({ sentences: ['还差一步，填写后商家将尽快为您发货。'] }),
    shipped: () => ({ sentences: ['包裹已交由快递配送，请注意查收。'] }),
    delivered: () => ({ sentences: ['请及时查收。如未收到，请联系商家。'] }),
    replaced: ({ replacedBy }) => ({
      heading: '付款成功，已为您重新下单',
      sentences: [
        '您付款时原订单已超时，好在商品仍有货。',
        replacedBy === null
          ? '已为您生成新订单，无需再次付款。'
          : `已为您生成新订单（订单号 ${replacedBy}），无需再次付款。`,
      ],
    }),
    returned: ({ returned }) => ({
      heading: '超时或重复付款，将原路退款',
      sentences: [`您支付的 ${returned} 因超时或重复付款，将原路退回。${untilItArrives}`],
    }),
    'part-refunded': ({ partFor, returned, returnedInAll, at }) => ({
      sentences: [
        `已于 ${at}为您原路退还 ${returned}。${parts[partFor]}${untilItArrives}`,
        ...(returnedInAll === null ? [] : [`累计已退款 ${returnedInAll}。`]),
      ],
    }),
    closed: ({ isRefunded, returned, returnedInAll, at }) => ({
      sentences: isRefunded
        ? [
            `已于 ${at}为您原路退还 ${returned}。${untilItArrives}`,
            ...(returnedInAll === null ? [] : [`加上此前的退款，${returnedInAll} 已全部退还。`]),
          ]
        : [],
    }),
  },
  saleLetters: {
    moved: ({ opensAt, told }) => ({
      heading: '开抢时间调整',
      sentences: [`本场活动改为 ${opensAt}开抢，原定 ${told}。`, '您的排队仍然有效，无需重新预约。'],
    }),
    'called-off': ({ told }) => ({
      heading: '活动已取消',
      sentences: [`很抱歉，原定 ${told}开抢的活动已取消，给您带来不便，敬请谅解。`],
    }),
  },
  deadlines: {
    pay: (outcome, time) => `${outcome}！请在 ${time}前付款`,
    collect: (outcome, time) => `${outcome}！请在 ${time}前取货`,
  },
  goods: (quantity, title) => `${quantity} × ${title}`,
  names: { sale: '活动', order: '订单号', orderedOn: '下单日期' },
  bill: {
    ordered: '订单明细',
    refund: '退款明细',
    subtotal: '商品总价',
    total: '合计',
    refunded: '本次退款',
    refundedBefore: '此前已退款',
    each: (price) => `单价 ${price}`,
    inclTax: '以上价格均已含税。',
  },
  buttons: { pay: '立即付款', address: '填写收货地址', codes: '查看券码', order: '查看订单', sale: '查看活动' },
  mayDecline: '如不需要，可在订单详情中取消订单。',
  chargedBack: (amount) => `您向银行发起争议（拒付）后，银行已撤回 ${amount}。如有疑问，请咨询发卡行。`,
  noLink: '可在店铺的“我的订单”中查看详情。',
  payInShop: '请前往商家的商城完成付款。',
  show: '取货时请出示取货码：',
};

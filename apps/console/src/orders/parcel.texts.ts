import type { Phrase } from '../parts/words.js';

/** Why an order or a row of a courier's file was refused, and warnings about them. */
export const parcelPhrases: readonly Phrase[] = [
  [/is no paid order of yours$/, 'No paid order found', '未找到已付款订单'],
  [/is no number of an order/, 'Invalid order number', '订单号无效'],
  [/fits several orders/, 'Matches several orders. Use the order ID.', '对应多个订单，请改用订单 ID'],
  [/is being refunded$/, 'Refund in progress', '正在退款'],
  [/was refunded or cancelled$/, 'Refunded or cancelled', '已退款或取消'],
  [/belongs to a sale that was withdrawn/, 'The sale was withdrawn', '所属活动已撤回，正在退款'],
  [/was handed over/, 'Already picked up', '买家已取货'],
  [/has no goods left/, 'All items were refunded', '商品已退款，无需发货'],
  [/^The order (\S+) has no address yet/, 'Order $1 has no shipping address.', '订单 $1 尚无收货地址。'],
  [/^The order (\S+) has an open withdrawal/, 'The buyer withdrew from order $1.', '买家已撤销订单 $1 的购买。'],
  [/has no address yet$/, 'No shipping address', '尚无收货地址'],
  [/has an open withdrawal/, 'The buyer withdrew. Review the order.', '买家已撤销购买，请打开订单处理'],
  [/has no tracking number/, 'No tracking number', '缺少运单号'],
  [/is not paid$/, 'Unpaid', '未付款'],
  [/is delivered already$/, 'Already delivered', '已送达'],
  [/is shipped already$/, 'Already shipped', '已发货'],
  [/is not packed/, 'Not packed, so there is nothing to undo', '未打包，无可撤销'],
  [/more than five minutes/, 'Too late to undo: the buyer was notified', '已超过五分钟，买家已收到通知'],
  [/other tracking numbers/, 'Has several parcels. Open the order to edit one.', '已有多个包裹，请指明是哪一个'],
  [/which is the most$/, 'Cannot have more parcels', '包裹数量已达上限'],
  [
    /must have at most (\d+) printable/,
    'Carrier and tracking number can have up to $1 characters',
    '快递公司和运单号最多 $1 个字符',
  ],
  [
    /^No tracking numbers were read. If the column `(.*?)`/,
    'No tracking numbers were found. If they are in “$1”, choose that column.',
    '未找到运单号。如果在“$1”列中，请选择该列。',
  ],
  [/^Further rows with such a warning: (\d+)/, 'More rows with a warning: $1', '另有 $1 行存在此类问题'],
];

const causes: Record<string, string> = {
  'not-collected': 'This order was not collected in time, so your reservation has ended.',
  'units-missing': 'Some items were missing at the pickup. The others are in a new order.',
  'codes-missing': 'No voucher code was left for this order. If you have paid, you get your money back.',
  'cancelled-by-staff': 'The shop cancelled this order.',
  'cancelled-by-partner': 'The seller cancelled this order.',
};

const chineseCauses: Record<string, string> = {
  'not-collected': '未及时取货，预留已失效。',
  'units-missing': '取货时部分商品缺货，其余商品已转入新订单。',
  'codes-missing': '该订单的兑换码不足。如已付款，将原路退款。',
  'cancelled-by-staff': '商家已取消该订单。',
  'cancelled-by-partner': '销售方已取消该订单。',
};

/** What "My orders" says about an order beyond its state. A cause without a text is told by the order's reason. */
export const orderTexts = {
  en: {
    causes,
    refunded: (count: number) => `${count} refunded`,
    collected: (time: string) => `Collected: ${time}`,
  },
  'zh-CN': {
    causes: chineseCauses,
    refunded: (count: number) => `已退款 ${count} 件`,
    collected: (time: string) => `取货时间：${time}`,
  },
};

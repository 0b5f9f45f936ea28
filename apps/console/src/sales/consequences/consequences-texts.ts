import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

export const useConsequenceTexts = textsOf({
  en: {
    counting: 'Counting…',
    reviewTitle: 'Save these changes?',
    priceRise: 'Buyers already in the queue',
    priceRises: { honour: 'Keep the old price', ask: 'Must accept the new price' },
    honoured: (count: number) =>
      `This currently applies to ${counted(count, 'buyer')}. Anyone who joins after the change pays the new price.`,
    atOnce: 'Changes go live within seconds. Existing orders keep their prices.',
    large: (count: number) =>
      `${counted(count, 'price changes', 'prices change')} by more than 50%. This isn’t a typo.`,
    noOrders: 'No orders are affected.',
    fates: {
      refunded: (count: number, amount: string) => `${counted(count, 'paid order')} will be refunded: ${amount}`,
      partlyRefunded: (count: number, amount: string) =>
        `${counted(count, 'order')} will be partially refunded: ${amount}`,
      kept: (count: number) => `${counted(count, 'order')} won’t be refunded`,
      cancelled: (count: number) => `${counted(count, 'unpaid order')} will be cancelled`,
    },
    reasons: {
      refunded: 'These buyers haven’t received anything yet.',
      partlyRefunded: 'Buyers keep any items and codes they’ve received.',
      kept: 'Already shipped, picked up, delivered as codes, or paid in your shop.',
      cancelled: 'Any late payments will be refunded.',
    },
    byShop: (amount: string) => `${amount} was collected by the shop or a sales partner, who must refund it directly.`,
    asOfNow: 'These figures may change if orders are paid or shipped before you confirm.',
    left: (count: number) => `${counted(count, 'unit remains', 'units remain')} unsold.`,
    taken: (sold: number, held: number) => `${formatCount(sold)} sold, ${formatCount(held)} awaiting payment.`,
    copyUnits: 'Stock for the new sale',
    choices: {
      left: (count: number) => `Remaining stock: ${counted(count, 'unit')}`,
      planned: (count: number) => `Original stock: ${counted(count, 'unit')}`,
    },
    noWaves: 'Waves are only copied for products with all their stock left.',
    stillRuns: 'The copy won’t open until this sale has ended, and gets only what’s left then.',
    waitlistRuns:
      'This sale’s waitlist can still sell the same stock. A copy with the remaining stock won’t open until it ends.',
    endWaitlistFirst: 'End the waitlist now. This cannot be undone.',
    unknownLeft:
      'This sale’s records were deleted, so the copy uses the original quantities. Check them before publishing.',
  },
  'zh-CN': {
    counting: '正在统计…',
    reviewTitle: '保存以下修改？',
    priceRise: '已在排队的买家',
    priceRises: { honour: '仍按原价', ask: '需确认新价格' },
    honoured: (count) => `目前涉及 ${count} 位买家。更改生效后加入的买家按新价格下单。`,
    atOnce: '买家几秒内即可看到。已有订单的价格不变。',
    large: (count) => `${formatCount(count)} 个价格的变动超过一半。我已核对，输入无误。`,
    noOrders: '没有订单受到影响。',
    fates: {
      refunded: (count, amount) => `${formatCount(count)} 个已付款订单将退款：${amount}`,
      partlyRefunded: (count, amount) => `${formatCount(count)} 个订单将部分退款：${amount}`,
      kept: (count) => `${formatCount(count)} 个订单不退款`,
      cancelled: (count) => `${formatCount(count)} 个未付款订单将取消`,
    },
    reasons: {
      refunded: '买家尚未收到任何商品。',
      partlyRefunded: '买家保留已收到的商品和券码。',
      kept: '商品已发货或已取货、券码已发放，或已在店铺付款。',
      cancelled: '之后到账的款项会退回。',
    },
    byShop: (amount) => `其中 ${amount} 由店铺或销售渠道收取，须由其自行退还。`,
    asOfNow: '确认前付款或发货的订单，将按其最新状态处理。',
    left: (count) => `剩余 ${formatCount(count)} 件未售出。`,
    taken: (sold, held) => `已售 ${formatCount(sold)} 件，待付款 ${formatCount(held)} 件。`,
    copyUnits: '副本的库存',
    choices: {
      left: (count) => `剩余库存：${formatCount(count)} 件`,
      planned: (count) => `原计划库存：${formatCount(count)} 件`,
    },
    noWaves: '只有库存全部剩余的商品才会复制分批放量计划。',
    stillRuns: '此活动结束后副本才会开售，且只获得届时剩余的库存。',
    waitlistRuns: '此活动的候补仍可能售出这些库存。候补结束前，使用剩余库存的副本不会开售。',
    endWaitlistFirst: '立即结束候补（无法撤销）',
    unknownLeft: '此活动的记录已删除，副本将使用原计划库存，请核对。',
  },
});

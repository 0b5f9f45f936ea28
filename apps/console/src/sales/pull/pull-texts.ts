import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';

export const usePullTexts = textsOf({
  en: {
    pulled: 'Pulled',
    pull: 'Pull',
    pullTitle: (name: string) => `Pull ${name} from this sale?`,
    pullHint:
      'Nobody can buy it until you restore it, and none of it goes to a later session. Other sales aren’t affected.',
    allVariants: (count: number, product: string) => `All ${count} variants of ${product}`,
    counting: 'Counting orders…',
    unpaid: (count: number) =>
      `${counted(count, 'unpaid order')} will be cancelled, including any other items in them.`,
    waiting: (count: number) => `${counted(count, 'waiting buyer')} will stay in line. Those in a queue get an email.`,
    sold: (count: number) => `${counted(count, 'paid unit')} will stay sold. Refund any that you won’t deliver.`,
    others: 'These sales offer it too. For a recall, pull or remove it in each:',
    othersUnknown: 'We couldn’t check whether other sales offer it.',
    reason: 'Reason',
    reasonHint: 'For the audit log. Buyers don’t see it.',
    wasPulled: (name: string) => `${name} is off sale`,
    restore: 'Restore',
    restoreTitle: (name: string) => `Put ${name} back on sale?`,
    restoreHint: 'Its unsold units go to waiting buyers first. Cancelled orders stay cancelled.',
    wasRestored: (name: string) => `${name} is restored`,
  },
  'zh-CN': {
    pulled: '已下架',
    pull: '下架',
    pullTitle: (name) => `从本场活动下架 ${name}？`,
    pullHint: '恢复之前无人可以购买，剩余件数也不会转入后续场次。其他活动不受影响。',
    allVariants: (count, product) => `${product} 的全部 ${count} 个规格`,
    counting: '正在统计订单…',
    unpaid: (count) => `${formatCount(count)} 笔未付款订单将整单取消。`,
    waiting: (count) => `${formatCount(count)} 位等待中的买家保留名次，排队的买家会收到邮件。`,
    sold: (count) => `已付款的 ${formatCount(count)} 件不受影响，如不再发货请为其退款。`,
    others: '以下活动也在销售该商品。如需召回，请逐一下架或移除：',
    othersUnknown: '暂时无法确认其他活动是否也在销售该商品。',
    reason: '原因',
    reasonHint: '记入审计日志，买家不可见。',
    wasPulled: (name) => `${name} 已下架`,
    restore: '恢复',
    restoreTitle: (name) => `恢复销售 ${name}？`,
    restoreHint: '未售出的件数优先分配给等待中的买家。已取消的订单不会恢复。',
    wasRestored: (name) => `${name} 已恢复`,
  },
});

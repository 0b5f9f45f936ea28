import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';

const many = (count: number, isMore: boolean, one: string, more: string): string =>
  `${isMore ? 'More than ' : ''}${formatCount(count)} ${count === 1 && !isMore ? one : more}`;
const number = (count: number, isMore: boolean): string => `${isMore ? '超过 ' : ''}${formatCount(count)} `;

export const useStartTexts = textsOf({
  en: {
    title: 'To do',
    nothing: 'You are all caught up',
    /** Claims nothing about the platform, whose state is in the banner above. */
    noTasks: 'No tasks in this list',
    noOpening: 'No upcoming sales.',
    nextOpening: (sale: string, time: string) => `Your next sale, ${sale}, opens on ${time}.`,
    since: (time: string) => `Waiting since ${time}`,
    opens: (time: string) => `Opens ${time}`,
    overdue: (time: string) => `Should have opened ${time}`,
    ended: (time: string) => `Closed ${time}`,
    sentences: {
      rejected: (sale: string) => `${sale} was rejected`,
      'to-approve': (sale: string) => `${sale} needs your approval`,
      'not-ready': (sale: string) => `${sale} is not ready to open`,
      ended: (sale: string) => `${sale} has ended`,
    },
    counts: {
      'to-ship': (count: number, isMore: boolean) => many(count, isMore, 'order to ship', 'orders to ship'),
      'buyer-withdrawals': (count: number, isMore: boolean) =>
        many(count, isMore, 'withdrawal request', 'withdrawal requests'),
      'refunds-late': (count: number, isMore: boolean) =>
        many(count, isMore, 'refund is delayed', 'refunds are delayed'),
      'dead-letters': (count: number, isMore: boolean) => many(count, isMore, 'failed message', 'failed messages'),
      'stuck-orders': (count: number, isMore: boolean) => many(count, isMore, 'order is stuck', 'orders are stuck'),
    },
    actions: {
      rejected: 'Edit sale',
      'to-approve': 'Review',
      'not-ready': 'Review checks',
      ended: 'View records',
      'to-ship': 'Ship orders',
      'buyer-withdrawals': 'Review requests',
      'refunds-late': 'View orders',
      'dead-letters': 'View errors',
      'stuck-orders': 'View orders',
    },
  },
  'zh-CN': {
    title: '待办',
    nothing: '没有待处理的事项',
    noTasks: '此列表暂无任务',
    noOpening: '还没有计划中的活动。',
    nextOpening: (sale, time) => `下一场活动是“${sale}”，${time} 开始。`,
    since: (time) => `最早自 ${time}`,
    opens: (time) => `${time} 开始`,
    overdue: (time) => `本应于 ${time} 开始`,
    ended: (time) => `${time} 结束`,
    sentences: {
      rejected: (sale) => `“${sale}”被退回`,
      'to-approve': (sale) => `“${sale}”等待您审批`,
      'not-ready': (sale) => `“${sale}”尚未准备好开始`,
      ended: (sale) => `“${sale}”已结束`,
    },
    counts: {
      'to-ship': (count, isMore) => `${number(count, isMore)}个订单待发货`,
      'buyer-withdrawals': (count, isMore) => `${number(count, isMore)}个订单的买家已撤销购买`,
      'refunds-late': (count, isMore) => `${number(count, isMore)}笔退款尚未汇出`,
      'dead-letters': (count, isMore) => `${number(count, isMore)}条消息无法处理`,
      'stuck-orders': (count, isMore) => `${number(count, isMore)}个订单停滞`,
    },
    actions: {
      rejected: '修改',
      'to-approve': '查看',
      'not-ready': '查看缺少的内容',
      ended: '查看记录',
      'to-ship': '去发货',
      'buyer-withdrawals': '处理或答复',
      'refunds-late': '查看',
      'dead-letters': '查看原因',
      'stuck-orders': '查看',
    },
  },
});

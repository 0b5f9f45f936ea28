import { textsOf } from '@floodgate/pages';
import type { RaffleEntry } from './answer-texts.js';

export const useSupportTexts = textsOf({
  en: {
    title: 'Support',
    search: 'Find a buyer',
    searchHint: 'Name, email, phone, order number, receipt or account',
    find: 'Find',
    looking: 'Searching…',
    nobody: 'No buyers found.',
    nobodyHint:
      'Enter a full name or email address. To find a buyer without an order, enter the account they log in with.',
    several: 'Choose a buyer',
    last: 'Recent buyers',
    noOrders: 'has no orders.',
    otherAccounts:
      'This buyer also ordered under these spellings of their address, and must log in with each to see those orders:',
    whichSale: 'Which sale?',
    chooseSale: 'Choose a sale',
    answer: 'Suggested reply',
    copy: 'Copy reply',
    copied: 'Reply copied.',
    otherLanguage: { en: 'In English', 'zh-CN': '中文' },
    open: 'View order',
    refund: 'Refund',
    explained: {
      line: (number: number) => `Queue position: ${number}.`,
      'no-order': 'No order in this sale. Unsuccessful attempts aren’t recorded.',
      'sold-out': (item: string) => `${item} first sold out.`,
      'never-sold-out': (item: string) => `${item} never sold out.`,
    },
    lastPlace: (item: string, number: number) => `The last buyer to get ${item} was at position ${number}.`,
    entered: ({ title, number, isOut }: RaffleEntry) =>
      `Entered the raffle for ${title}${number === null ? '' : `, and drew number ${number}`}.${isOut ? ' The entry can no longer win.' : ''}`,
    copyKey: 'Copy latest reply',
    unpaid: {
      title: (sale: string) => `Unpaid reservations in “${sale}”`,
      barred: (sale: string) => `Cannot reserve in “${sale}”`,
      counts: (abandoned: number, open: number, limit: number) =>
        `${abandoned} ${abandoned === 1 ? 'reservation' : 'reservations'} went unpaid${open > 0 ? `, ${open} still open` : ''}. The limit is ${limit}.`,
      reset: 'Reset count',
      ask: 'Reset unpaid reservations?',
      consequence:
        'Past unpaid reservations will no longer count towards this buyer’s limit in this sale. Open and future ones still will.',
      reason: 'Reset by support in the console',
      done: 'Count reset.',
    },
  },
  'zh-CN': {
    title: '客服',
    search: '查找买家',
    searchHint: '姓名、邮箱、电话、订单号、收据或账号',
    find: '查找',
    looking: '正在查找…',
    nobody: '未找到买家。',
    nobodyHint: '姓名和邮箱须填写完整。没有订单的买家只能按账号查找：请询问登录名。',
    several: '请选择买家',
    last: '最近协助的买家',
    noOrders: '没有订单。',
    otherAccounts: '该买家还用以下邮箱写法下过单，用相应写法登录后才能看到这些订单：',
    whichSale: '关于哪个活动？',
    chooseSale: '选择活动',
    answer: '建议回复',
    copy: '复制答复',
    copied: '已复制答复。',
    otherLanguage: { en: 'In English', 'zh-CN': '中文' },
    open: '打开订单',
    refund: '退款',
    explained: {
      line: (number) => `排队号码为 ${number}。`,
      'no-order': '在此活动中没有订单。被拒绝的尝试没有记录。',
      'sold-out': (item) => `${item} 首次售罄。`,
      'never-sold-out': (item) => `${item} 从未售罄。`,
    },
    lastPlace: (item, number) => `抢到 ${item} 的最大排队号码为 ${number}。`,
    entered: ({ title, number, isOut }) =>
      `报名了 ${title} 的抽签${number === null ? '' : `，号码为 ${number}`}。${isOut ? '该报名已失效。' : ''}`,
    copyKey: '复制最新的答复',
    unpaid: {
      title: (sale) => `“${sale}”中的未付款订单`,
      barred: (sale) => `无法在“${sale}”中抢购`,
      counts: (abandoned, open, limit) =>
        `${abandoned} 笔订单未付款即结束${open > 0 ? `，另有 ${open} 笔待付款` : ''}。本场活动最多允许 ${limit} 笔。`,
      reset: '重置次数',
      ask: '重置未付款次数？',
      consequence: '该买家在本场活动中已结束的未付款订单将不再计入。待付款和今后的订单仍会计入。',
      reason: '客服在控制台中重置',
      done: '已重置次数。',
    },
  },
});

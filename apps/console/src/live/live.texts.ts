import { formatCount as n, type Refusal } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import type { LiveSale } from './live-sale.js';

/** `7 s`, `3 min`, `2 h`: short, because it stands beside large digits. */
const shortTime =
  (second: string, longer: (seconds: number) => string) =>
  (ms: number): string =>
    ms < 50 ? `0 ${second}` : ms < 9_950 ? `${(ms / 1_000).toFixed(1)} ${second}` : longer(ms / 1_000);

export const peopleWait = (count: number): string =>
  count === 1 ? '1 person is waiting' : `${n(count)} people are waiting`;

/** A duration as a whole number of the unit that suits it. */
const inUnits =
  (second: string, minute: string, hour: string) =>
  (seconds: number): string =>
    seconds < 90
      ? `${Math.round(seconds)} ${second}`
      : seconds < 5_400
        ? `${Math.round(seconds / 60)} ${minute}`
        : `${Math.round(seconds / 3_600)} ${hour}`;
export const about = inUnits('s', 'min', 'h');
export const aboutInChinese = inUnits('秒', '分钟', '小时');

/** Why attempts are refused. The key is the code, for limits with the scope. */
const refusalsEnglish: Partial<Record<string, string>> = {
  SOLD_OUT: 'sold out',
  'RATE_LIMITED sale': 'not their turn yet',
  'RATE_LIMITED account': 'too fast',
  'RATE_LIMITED ip': 'too many from one IP address',
  'LIMIT_REACHED sale': 'purchase limit reached',
  'LIMIT_REACHED item': 'product limit reached',
  'LIMIT_REACHED ip': 'IP address limit reached',
  'LIMIT_REACHED unpaid': 'too many unpaid reservations',
  'LIMIT_REACHED session': 'bought in another session',
  ENTRY_TOKEN_INVALID: 'no valid ticket',
  BUYER_BLOCKED: 'blocked',
  NOT_ELIGIBLE: 'not invited',
  OVERLOADED: 'platform busy',
  UNAVAILABLE: 'platform unavailable',
  SALE_NOT_OPEN: 'too early',
  SALE_PAUSED: 'paused',
  SALE_ENDED: 'too late',
  UNAUTHENTICATED: 'not logged in',
  INVALID_REQUEST: 'invalid requests',
  OUTCOME_UNKNOWN: 'outcome unknown',
  CHALLENGE_FAILED: 'failed the bot check',
  other: 'other reasons',
};
const refusalsChinese: typeof refusalsEnglish = {
  SOLD_OUT: '已售罄',
  'RATE_LIMITED sale': '未轮到',
  'RATE_LIMITED account': '过于频繁',
  'RATE_LIMITED ip': '同一地址过多',
  'LIMIT_REACHED sale': '已达限购',
  'LIMIT_REACHED item': '已达商品限购',
  'LIMIT_REACHED ip': '同一地址限购',
  'LIMIT_REACHED unpaid': '未付款订单过多',
  'LIMIT_REACHED session': '已在其他场次购买',
  ENTRY_TOKEN_INVALID: '没有有效凭证',
  BUYER_BLOCKED: '已被屏蔽',
  NOT_ELIGIBLE: '不在名单中',
  OVERLOADED: '平台繁忙',
  UNAVAILABLE: '平台不可用',
  SALE_NOT_OPEN: '尚未开售',
  SALE_PAUSED: '已暂停',
  SALE_ENDED: '已结束',
  UNAUTHENTICATED: '未登录',
  INVALID_REQUEST: '请求有误',
  OUTCOME_UNKNOWN: '结果未知',
  CHALLENGE_FAILED: '未通过人机验证',
  other: '其他原因',
};

const reasonIn =
  (table: typeof refusalsEnglish) =>
  ({ code, scope }: { code: Refusal['code']; scope: string | null }): string =>
    table[`${code} ${scope}`] ?? table[code] ?? table['other']!;

export const useLiveTexts = textsOf({
  en: {
    refusal: reasonIn(refusalsEnglish),
    about: (seconds: number) => `about ${about(seconds)}`,
    shortTime: shortTime('s', about),
    sales: 'Sales',
    openFor: (time: string) => `open for ${time}`,
    wall: 'Wall view',
    leave: 'Press Esc to exit the wall view.',
    connecting: 'Connecting…',
    lost: 'No connection',
    old: (ms: number) => `These numbers are ${about(ms / 1_000)} old. Reconnecting…`,
    left: 'units left',
    of: (quota: number) => `of ${n(quota)}`,
    itemOf: (quota: number) => `of ${n(quota)}`,
    orders: 'orders per second',
    reservations: (count: number) => `${n(count)} reservations`,
    paid: 'orders paid',
    ofOrders: (count: number) => `of ${n(count)}`,
    refunded: (amount: string) => `after ${amount} in refunds`,
    undecided: 'awaiting an order',
    oldest: 'longest wait',
    course: 'Per second',
    kinds: { reservations: 'reservations', orders: 'orders', payments: 'payments', releases: 'releases' },
    ago: (seconds: number) => `${about(seconds)} ago`,
    now: 'now',
    refused: 'Refused in the last 10 s',
    attempts: (count: number) => `${n(count)} attempts per second`,
    noneRefused: 'No attempts were refused.',
    line: 'Waiting line',
    waiting: (count: number) => peopleWait(count),
    calls: (count: string) => `admits ${count} per second`,
    stopped: 'stopped',
    limits: {
      demand: 'running at full speed',
      gateways: 'limited by web traffic',
      postgres: 'limited by order processing',
      operator: 'pace set manually',
    },
    items: 'Items',
    item: 'Item',
    itemLeft: 'Left',
    unpaid: 'In unpaid orders',
    soldOutIn: 'Sold out in',
    soldOut: 'sold out',
    more: (count: number) => `Show ${n(count)} more`,
    pause: 'Pause',
    pauseAsk: (title: string) => `Pause ${title}?`,
    pauseSays: ({ line, orders }: LiveSale) =>
      `${line ? `${n(line.waiting)} people in the line keep their places. ` : ''}${orders ? `${n(orders.open)} buyers can still pay. ` : ''}Nobody can reserve until you resume.`,
    resume: 'Resume',
    resumed: (title: string) => `${title} has resumed.`,
    end: 'End',
    endAsk: (title: string) => `End ${title}?`,
    endSays: ({ units, line, orders }: LiveSale) =>
      `${n(units.left)} units stay unsold. ${line ? `${n(line.waiting)} people in the line get nothing. ` : ''}${orders ? `${n(orders.open)} buyers can still pay. ` : ''}An ended sale cannot be opened again.`,
    addUnits: '+ units',
    addTo: (title: string) => `Add units: ${title}`,
    count: 'How many',
    countHint: 'Enter a negative number to remove unsold units.',
    reason: 'Why',
    reasonHint: 'Saved in the audit log.',
    result: (left: number, quota: number) => `Then ${n(left)} are left of ${n(quota)}.`,
    stock: 'Stock',
    changed: (title: string, quota: number) => `${title} has ${n(quota)} units now.`,
    stopLine: 'Stop the line',
    stopLineAsk: 'Stop the waiting lines of all sales?',
    stopLineSays: (waiting: number) =>
      `${n(waiting)} people keep their places here, and no further number is called, in any sale. Buyers whose number was called can still reserve. To stop only this sale, pause it.`,
    startLine: 'Start the line',
    lineStarted: 'The lines call their numbers again.',
    pace: 'Set the pace',
    paceAsk: 'For how many reservations a second should the lines call buyers?',
    paceSays: (pace: string) =>
      `All lines of the platform share the pace. It is ${pace} now. 0 lets the platform measure it.`,
    paceField: 'Reservations a second',
    noSale: 'No open or upcoming sales.',
    noSaleNext: 'A sale appears here when it is approved.',
    ready: (count: number) => `All ${count} checks passed`,
    readyWith: (count: number) => `Checks passed with ${count} ${count === 1 ? 'warning' : 'warnings'}`,
    notReady: (count: number) => `${count} ${count === 1 ? 'check' : 'checks'} failed`,
    toSale: 'View sale',
    notAgain: 'The sale cannot open until these checks pass. They run again automatically.',
  },
  'zh-CN': {
    refusal: reasonIn(refusalsChinese),
    about: (seconds) => `约 ${aboutInChinese(seconds)}`,
    shortTime: shortTime('秒', aboutInChinese),
    sales: '活动',
    openFor: (time) => `已开售 ${time}`,
    wall: '大屏',
    leave: '按 Esc 退出大屏。',
    connecting: '正在连接…',
    lost: '连接已断开',
    old: (ms) => `以下为 ${aboutInChinese(ms / 1_000)}前的数字。页面会自动重新连接。`,
    left: '剩余件数',
    of: (quota) => `共 ${n(quota)}`,
    itemOf: (quota) => `/ ${n(quota)}`,
    orders: '订单/秒',
    reservations: (count) => `预订 ${n(count)}`,
    paid: '已付款订单',
    ofOrders: (count) => `共 ${n(count)}`,
    refunded: (amount) => `已扣除退款 ${amount}`,
    undecided: '等待订单',
    oldest: '当前最久',
    course: '每秒',
    kinds: { reservations: '预订', orders: '订单', payments: '付款', releases: '释放' },
    ago: (seconds) => `${aboutInChinese(seconds)}前`,
    now: '现在',
    refused: '最近 10 秒被拒绝',
    attempts: (count) => `尝试 ${n(count)}/秒`,
    noneRefused: '没有尝试被拒绝。',
    line: '排队',
    waiting: (count) => `${n(count)} 人在等待`,
    calls: (count) => `每秒叫 ${count} 号`,
    stopped: '已停止',
    limits: {
      demand: '速度不受限制',
      gateways: '受访问量限制',
      postgres: '受订单处理速度限制',
      operator: '速度由人工设定',
    },
    items: '商品',
    item: '商品',
    itemLeft: '剩余',
    unpaid: '未付款订单中',
    soldOutIn: '售罄时间',
    soldOut: '已售罄',
    more: (count) => `再显示 ${n(count)} 种`,
    pause: '暂停',
    pauseAsk: (title) => `暂停“${title}”？`,
    pauseSays: ({ line, orders }) =>
      `${line ? `队伍中的 ${n(line.waiting)} 人保留位置。` : ''}${orders ? `${n(orders.open)} 位买家仍可付款。` : ''}恢复之前无人能预订。`,
    resume: '恢复',
    resumed: (title) => `“${title}”已恢复销售。`,
    end: '结束',
    endAsk: (title) => `永久结束“${title}”？`,
    endSays: ({ units, line, orders }) =>
      `${n(units.left)} 件将不再出售。${line ? `队伍中的 ${n(line.waiting)} 人将一无所获。` : ''}${orders ? `${n(orders.open)} 位买家仍可付款。` : ''}结束后无法重新开售。`,
    addUnits: '+ 库存',
    addTo: (title) => `增加库存：${title}`,
    count: '件数',
    countHint: '负数会收回未售出的库存。',
    reason: '原因',
    reasonHint: '写入变更记录。',
    result: (left, quota) => `之后剩余 ${n(left)}，共 ${n(quota)}。`,
    stock: '库存',
    changed: (title, quota) => `“${title}”现有 ${n(quota)} 件。`,
    stopLine: '停止叫号',
    stopLineAsk: '停止所有活动的叫号？',
    stopLineSays: (waiting) =>
      `此处 ${n(waiting)} 人保留位置，所有活动都不再叫号。已叫到号的买家仍可预订。若只停止此活动，请暂停它。`,
    startLine: '开始叫号',
    lineStarted: '已重新开始叫号。',
    pace: '设定速度',
    paceAsk: '每秒按多少个预订叫号？',
    paceSays: (pace) => `平台上所有队伍共用此速度，现在为 ${pace}。填 0 则由平台自行测量。`,
    paceField: '每秒预订数',
    noSale: '没有进行中或计划中的活动。',
    noSaleNext: '活动获批后会显示在这里。',
    ready: (count) => `${count} 项检查全部通过`,
    readyWith: (count) => `检查已通过，但有 ${count} 项警告`,
    notReady: (count) => `${count} 项检查未通过`,
    toSale: '打开活动',
    notAgain: '检查通过后才能开售，平台会自动重新检查。',
  },
});

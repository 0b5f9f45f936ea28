import { formatCount as n, type Schemas } from '@floodgate/client';
import { counted } from '@floodgate/contracts/counted';
import { textsOf } from '@floodgate/pages';

type Reason = Schemas['ResultAttempts']['reasons'][number]['reason'];

/** The values in a piece of advice. `item` is empty if it names none. */
interface Facts {
  count: number;
  item: string;
  time: string;
  /** Queue entries that got nothing. */
  waiting: number;
}
/** What happened, and what to do next time. */
type AdviceTexts = Record<Schemas['ResultAdvice']['kind'], (facts: Facts) => [string, string]>;

const adviceEnglish: AdviceTexts = {
  'all-sold-out': ({ time, count }) => [
    `Everything sold out in ${time}${count > 0 ? `, and ${counted(count, 'purchase attempt')} missed out` : ''}.`,
    'Add more stock or try a smaller discount.',
  ],
  'item-sold-out': ({ item, time, count, waiting }) => [
    waiting > 0
      ? `${item} sold out with ${counted(waiting, 'buyer')} still waiting.`
      : `${item} sold out in ${time}${count > 0 ? `, with ${counted(count, 'more attempt')} to buy it` : ''}.`,
    'Stock more next time.',
  ],
  unpaid: ({ count }) => [
    `${counted(count, 'reservation')} expired without payment.`,
    'Review the time to pay, or limit unpaid reservations per buyer.',
  ],
  unsold: ({ count, item }) => [
    `${counted(count, 'unit')} did not sell.${item && ` ${item} has the most left.`}`,
    'Offer fewer units, lower the price, or share the link earlier.',
  ],
  limit: ({ count }) => [
    `${counted(count, 'attempt')} hit a purchase limit.`,
    'A higher limit could help sell the remaining stock.',
  ],
  'not-invited': ({ count }) => [
    `${counted(count, 'attempt')} came from uninvited buyers.`,
    'Invite more buyers, or open the sale to everyone.',
  ],
  busy: ({ count }) => [
    `${counted(count, 'attempt')} came while the platform was busy or unavailable.`,
    'Let your platform team know how many buyers to expect.',
  ],
};
const adviceChinese: AdviceTexts = {
  'all-sold-out': ({ time, count }) => [
    `全部商品在 ${time}内售罄${count > 0 ? `，另有 ${n(count)} 次抢购因库存不足未成功` : ''}。`,
    '可以增加库存，或缩小折扣力度。',
  ],
  'item-sold-out': ({ item, time, count, waiting }) => [
    waiting > 0
      ? `“${item}”已售罄，仍有 ${n(waiting)} 位买家在等待。`
      : `“${item}”在 ${time}内售罄${count > 0 ? `，之后还有 ${n(count)} 次抢购` : ''}。`,
    '建议下次增加库存。',
  ],
  unpaid: ({ count }) => [`${n(count)} 笔订单超时未付款。`, '请检查付款时限，或限制每位买家的未付款订单数。'],
  unsold: ({ count, item }) => [
    `${n(count)} 件商品未售出${item && `，其中“${item}”剩余最多`}。`,
    '可以减少库存、降低价格，或提前分享链接。',
  ],
  limit: ({ count }) => [`${n(count)} 次抢购因限购未成功。`, '放宽限购有助于售出剩余库存。'],
  'not-invited': ({ count }) => [`${n(count)} 次抢购来自未受邀的买家。`, '可以邀请更多买家，或向所有人开放。'],
  busy: ({ count }) => [`${n(count)} 次抢购遇到平台繁忙或不可用。`, '请提前把预计人数告知平台团队。'],
};

type ObstacleTexts = Partial<Record<string, (facts: Pick<Facts, 'count' | 'item'>) => [string, string]>>;

const obstaclesEnglish: ObstacleTexts = {
  'winners-did-not-pay': ({ item, count }) => [
    `Winners of ${item} didn’t pay, and the sale ended with ${counted(count, 'buyer')} still waiting.`,
    'Run the sale or its waitlist for longer, so unpaid units reach the next in line.',
  ],
  'queue-not-served': ({ item, count }) => [
    `${item} had stock left with ${counted(count, 'buyer')} still waiting.`,
    'They were skipped, their carts couldn’t be filled, or selling stopped before their turn.',
  ],
  'codes-missing': ({ item, count }) => [
    `${item} ran out of codes, so ${counted(count, 'paid order')} had to be refunded.`,
    'Import a code for every unit before the sale opens.',
  ],
  'entries-not-reached': ({ item, count }) => [
    `${item} had stock left while ${count === 1 ? '1 entry was' : `${n(count)} entries were`} still waiting.`,
    'End the raffle later, or give winners less time to pay.',
  ],
  'restock-unsold': ({ item, count }) => [
    `${item} sold out, but ${counted(count, 'unit')} went unsold after the restock.`,
    'Offer all your stock from the start, or announce restocks.',
  ],
};
const obstaclesChinese: ObstacleTexts = {
  'winners-did-not-pay': ({ item, count }) => [
    `“${item}”有订单超时未付款，活动结束时仍有 ${n(count)} 位买家在等待。`,
    '可以延长活动或候补时间，让未付款的商品顺延给后面的买家。',
  ],
  'queue-not-served': ({ item, count }) => [
    `“${item}”仍有剩余，但还有 ${n(count)} 位买家在等待。`,
    '这些买家被跳过、所选商品无法配齐，或在轮到之前销售已停止。',
  ],
  'codes-missing': ({ item, count }) => [
    `“${item}”的券码不足，${n(count)} 笔已付款订单被退款。`,
    '请在开售前为每件商品导入券码。',
  ],
  'entries-not-reached': ({ item, count }) => [
    `“${item}”仍有剩余，但还有 ${n(count)} 位报名者在等待。`,
    '可以推迟抽签的结束时间，或缩短中签者的付款时限。',
  ],
  'restock-unsold': ({ item, count }) => [
    `“${item}”曾经售罄，补货后有 ${n(count)} 件未售出。`,
    '可以在开售时投放全部库存，或在补货时通知买家。',
  ],
};

const limitsEnglish: Partial<Record<string, string>> = {
  item: 'Product limit reached',
  ip: 'IP address limit reached',
  unpaid: 'Too many unpaid reservations',
  session: 'Bought in another session',
};
const limitsChinese: typeof limitsEnglish = {
  item: '已达商品限购',
  ip: '同一地址限购',
  unpaid: '未付款订单过多',
  session: '已在其他场次购买',
};

const reasonsEnglish: Record<Reason, string> = {
  'sold-out': 'Sold out',
  limit: 'Purchase limit reached',
  'not-invited': 'Not invited',
  'too-early': 'Too early',
  'too-fast': 'Too many attempts',
  paused: 'Sale paused',
  busy: 'Platform busy or unavailable',
  other: 'Other reasons',
};
const reasonsChinese: Record<Reason, string> = {
  'sold-out': '已售罄',
  limit: '已达限购',
  'not-invited': '未受邀',
  'too-early': '尚未开售或未轮到',
  'too-fast': '操作过于频繁',
  paused: '活动已暂停',
  busy: '平台繁忙或不可用',
  other: '其他原因',
};

/** A duration in the largest unit of which it has at least two. It is rounded up, so that "sold out in 4 s" is true. */
const durationIn =
  ([seconds, minutes, hours, days]: readonly [string, string, string, string]) =>
  (ms: number): string => {
    const units = [
      [86_400_000, days],
      [3_600_000, hours],
      [60_000, minutes],
    ] as const;
    const [size, name] = units.find(([unitMs]) => ms >= 2 * unitMs) ?? [1_000, seconds];
    return `${Math.max(1, Math.ceil(ms / size))}\u00a0${name}`;
  };

export const useResultTexts = textsOf({
  en: {
    title: 'Results',
    loading: 'Calculating results…',
    purged: 'This sale’s orders were deleted. Results are only available in the export.',
    taken: 'Payments',
    returned: 'Refunded',
    refunding: (amount: string) => `${amount} pending`,
    kept: 'After refunds',
    tax: (amount: string) => `includes ${amount} tax`,
    sold: 'Sold',
    unitsSold: 'Units sold',
    ofUnits: (units: number) => `of ${n(units)}`,
    nextTime: 'For next time',
    advice: adviceEnglish,
    obstacles: obstaclesEnglish,
    duration: durationIn(['s', 'min', 'h', 'days']),
    demand: 'Demand',
    attempts: 'Direct purchase attempts',
    waited: 'Buyers in the queue',
    reserved: 'Reservations',
    paid: 'Paid orders',
    refused: 'Unsuccessful attempts',
    reasons: reasonsEnglish,
    limits: limitsEnglish,
    attemptsHint: 'Buyers can try more than once. Visitors who only saw “Sold out” aren’t counted.',
    notCounted: 'Purchase attempts weren’t tracked for this sale.',
    partlyCounted: 'Tracking started after this sale opened, so some attempts are missing.',
    curve: 'First few minutes',
    curveText: (reserved: number, paid: number, time: string) =>
      `${counted(reserved, 'reservation')} and ${counted(paid, 'paid order')} within ${time} of the first reservation.`,
    firstReservation: 'First reservation',
    withFate: {
      held: (units: number) => `${n(units)} reserved`,
      writtenOff: (units: number) => `${n(units)} written off`,
      passedOn: (units: number) => `${n(units)} carried over`,
    },
    attemptCount: (count: number) => counted(count, 'purchase attempt'),
    soldOutIn: (time: string) => `sold out in ${time}`,
    soldOutAfter: 'Sold out after',
    missed: 'Missed attempts',
    counting: 'Updating…',
  },
  'zh-CN': {
    title: '活动结果',
    loading: '正在汇总订单…',
    purged: '该活动的订单已删除，结果仅保存在导出文件中。',
    taken: '收款',
    returned: '退款',
    refunding: (amount: string) => `${amount} 退款中`,
    kept: '实收',
    tax: (amount: string) => `含税 ${amount}`,
    sold: '已售',
    unitsSold: '售出件数',
    ofUnits: (units: number) => `共 ${n(units)} 件`,
    nextTime: '下次活动建议',
    advice: adviceChinese,
    obstacles: obstaclesChinese,
    duration: durationIn(['秒', '分钟', '小时', '天']),
    demand: '抢购情况',
    attempts: '直接抢购次数',
    waited: '排队人数',
    reserved: '下单数',
    paid: '已付款订单',
    refused: '未成功的抢购',
    reasons: reasonsChinese,
    limits: limitsChinese,
    attemptsHint: '一位买家可能抢购多次；看到“已售罄”后未点击的买家不计入。',
    notCounted: '该活动进行时尚未记录抢购次数。',
    partlyCounted: '该活动开售后才开始记录抢购次数，因此数据不完整。',
    curve: '最初几分钟',
    curveText: (reserved: number, paid: number, time: string) =>
      `首单后 ${time}内，共下单 ${n(reserved)} 笔，付款 ${n(paid)} 笔。`,
    firstReservation: '首单',
    withFate: {
      held: (units: number) => `待付款 ${n(units)} 件`,
      writtenOff: (units: number) => `报损 ${n(units)} 件`,
      passedOn: (units: number) => `转入后续场次 ${n(units)} 件`,
    },
    attemptCount: (count) => `${n(count)} 次抢购`,
    soldOutIn: (time) => `${time}内售罄`,
    soldOutAfter: '售罄用时',
    missed: '售罄后抢购次数',
    counting: '更新中…',
  },
});

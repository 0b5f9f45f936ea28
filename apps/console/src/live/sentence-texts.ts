import { formatCount as n, formatDuration, type Language } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../parts/words.js';
import type { LiveSale } from './live-sale.js';
import { about, aboutInChinese, peopleWait } from './live-texts.js';

/** Winners have left the queue, but are still waiting until they have an order. */
export const withWinners = (queued: number, { health }: LiveSale): number => queued + (health?.awaitingOrder ?? 0);
const waitingIn = (sale: LiveSale): number => withWinners(sale.line?.waiting ?? 0, sale);
const openIn = ({ orders }: LiveSale): number => orders?.open ?? 0;
const stillMs = ({ line, atMs }: LiveSale): number => (line?.stillSince ? atMs - Date.parse(line.stillSince) : 0);
/** A sale is quiet after ten seconds without an attempt. It must have been open for so long. */
const isFresh = ({ atMs, opensAt }: LiveSale): boolean => atMs - Date.parse(opensAt) < 10_000;

/** What a sentence says: what the sale does, and why, in present numbers. */
type Sentence = (sale: LiveSale) => [what: string, why: string];

const english = {
  selling: () => ['Selling normally', 'Orders are going through without delay.'],
  'selling late-orders': ({ undecidedMs }) => [
    'Selling, but orders are delayed',
    `Buyers are waiting up to ${about(undecidedMs / 1_000)} for their orders.`,
  ],
  'selling crowded': () => [
    'Selling at full capacity',
    'Demand is very high, so some buyers are being asked to retry.',
  ],
  'selling quiet': (sale) =>
    waitingIn(sale) > 0
      ? [peopleWait(waitingIn(sale)), 'No orders were placed in the last ten seconds.']
      : isFresh(sale)
        ? ['Just opened', 'Figures will appear in a moment.']
        : ['Open, but no buyers right now', 'No one has tried to buy in the last ten seconds.'],
  'waiting opening': ({ units, atMs, opensAt }) => [
    `Opens in ${formatDuration(Date.parse(opensAt) - atMs, 'en')}`,
    `${n(units.left)} units ready across ${n(units.items)} ${units.items === 1 ? 'item' : 'items'}.`,
  ],
  'waiting paused': (sale) => [
    'Paused',
    `No new orders until the sale resumes. ${n(openIn(sale))} orders are awaiting payment.`,
  ],
  'waiting line-stopped': (sale) => [
    'The queue is stopped',
    `${peopleWait(waitingIn(sale))}. Restart all queues to continue selling.`,
  ],
  'waiting sold-out': ({ units }) => [
    'Sold out for now',
    units.unpaid > 0
      ? `${n(units.unpaid)} units are awaiting payment and may become available again.`
      : 'More units will be released later.',
  ],
  'still switched-off': () => [
    'Stalled: reservations are switched off',
    'Your platform team has switched off reservations for all sales.',
  ],
  'still not-armed': () => [
    'Stalled: the sale has not opened',
    'Stock wasn’t ready in time. Review the sale’s checks.',
  ],
  'still no-news': () => [
    'Stalled: no stock updates',
    'No updates for three seconds. These figures may be out of date.',
  ],
  'still redis': () => [
    'Stalled: stock is unavailable',
    'The sale will resume automatically once stock is available again.',
  ],
  'still postgres': ({ undecidedMs }) => [
    'Stalled: orders are not being processed',
    `Orders are delayed by ${about(undecidedMs / 1_000)}. New reservations are rejected until the backlog clears.`,
  ],
  'still line': (sale) => [
    'Stalled: the queue is not moving',
    `${peopleWait(waitingIn(sale))}, and the queue has not moved for ${about(stillMs(sale) / 1_000)}.`,
  ],
  'still refused': () => [
    'Stalled: no one can buy',
    'Every attempt in the last ten seconds was rejected. See why below.',
  ],
  'over ended': (sale) => [
    'The sale has ended',
    openIn(sale) > 0 ? `${n(openIn(sale))} orders are awaiting payment.` : 'No unpaid orders remain.',
  ],
  'over withdrawn': () => ['Sale cancelled', 'Unpaid orders are cancelled and paid orders refunded.'],
  'over sold-out': () => ['Sold out', 'All units have been paid for.'],
} satisfies Record<string, Sentence>;

export type ConditionName = keyof typeof english;

const chinese: Record<ConditionName, Sentence> = {
  selling: () => ['正常销售中', '一切正常。'],
  'selling late-orders': ({ undecidedMs }) => [
    '销售中，但订单生成延迟',
    `最早的预订已等待订单 ${aboutInChinese(undecidedMs / 1_000)}。`,
  ],
  'selling crowded': () => ['销售已达上限', '买家数量超出平台处理能力，部分买家被提示稍后重试。'],
  'selling quiet': (sale) =>
    waitingIn(sale) > 0
      ? [`${n(waitingIn(sale))} 人在等待`, '最近十秒没有新订单。']
      : isFresh(sale)
        ? ['刚刚开售', '数据即将显示。']
        : ['已开售，但无人购买', '最近十秒无人抢购。'],
  'waiting opening': ({ units, atMs, opensAt }) => [
    `${formatDuration(Date.parse(opensAt) - atMs, 'zh-CN')} 后开售`,
    `${n(units.items)} 种商品共 ${n(units.left)} 件已就绪。`,
  ],
  'waiting paused': (sale) => ['已暂停', `恢复之前无人能预订。仍有 ${n(openIn(sale))} 个订单可以付款。`],
  'waiting line-stopped': (sale) => ['排队已停止', `${n(waitingIn(sale))} 人在等待，恢复之前不会生成订单。`],
  'waiting sold-out': ({ units }) => [
    '暂时售罄',
    units.unpaid > 0 ? `${n(units.unpaid)} 件在未付款订单中，可能会退回。` : '稍后将放出更多库存。',
  ],
  'still switched-off': () => ['销售停滞：预订已关闭', '平台团队已关闭所有活动的预订。'],
  'still not-armed': () => ['销售停滞：活动未能开售', '活动本应开售，但库存尚未备好。原因见活动检查。'],
  'still no-news': () => ['销售停滞：库存数据未更新', '已有三秒未收到更新，以下数字可能已过时。'],
  'still redis': () => ['销售停滞：库存暂不可用', '预订暂时中断。库存恢复后会自动继续销售。'],
  'still postgres': ({ undecidedMs }) => [
    '销售停滞：订单未处理',
    `预订已等待 ${aboutInChinese(undecidedMs / 1_000)}。处理完之前会拒绝新的预订。`,
  ],
  'still line': (sale) => [
    '销售停滞：队伍没有移动',
    `${n(waitingIn(sale))} 人在等待，队伍已 ${aboutInChinese(stillMs(sale) / 1_000)}没有移动。`,
  ],
  'still refused': () => ['销售停滞：无人成功', '最近十秒的所有尝试都被拒绝，原因见下方。'],
  'over ended': (sale) => [
    '活动已结束',
    openIn(sale) > 0 ? `仍有 ${n(openIn(sale))} 个订单可以付款。` : '没有未完成的订单。',
  ],
  'over withdrawn': () => ['活动已取消', '订单将关闭，已付款的将退款。'],
  'over sold-out': () => ['全部售出', '每一件都已付款。'],
};

export const sentences: Record<Language, Record<ConditionName, Sentence>> = { en: english, 'zh-CN': chinese };

export const useSentenceTexts = textsOf({
  en: {
    awaitingOrder: (count: number) => `${counted(count, 'winner is', 'winners are')} waiting for an order.`,
    heldUp: 'Why this sale is held up:',
  },
  'zh-CN': {
    awaitingOrder: (count) => `${n(count)} 位买家已抢到，正在等待订单。`,
    heldUp: '此活动受阻的原因：',
  },
});

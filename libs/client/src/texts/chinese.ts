import type { Silence } from '../http/refusal.js';
import { areOnTheirWay, formatCount, formatMoney, formatTime } from './format.js';
import { secondsOf, type TextTable } from './text-table.js';

const coming = '正在补货，马上开抢';
const more = (time: string): string => (areOnTheirWay(time) ? coming : `${formatTime(time, 'zh-CN')} 再次开抢`);
const peopleAhead = (count: number): string => (count === 0 ? '下一位就是您' : `您前面还有 ${formatCount(count)} 人`);
const reload = '页面已过期，请刷新后重试。';
const silences: Record<Silence, string> = {
  offline: '网络连接失败，请检查网络后重试',
  slow: '当前访问人数较多，商家暂未响应，请重试',
  unreachable: '暂时无法连接到商家，请检查网络后重试',
};

export const chinese: TextTable = {
  refusals: {
    INVALID_REQUEST: '提交失败，请刷新页面后重试。',
    UNAUTHENTICATED: '请先登录。',
    BAD_SIGNATURE: '签名无效。',
    FORBIDDEN: '您的账号没有此权限。',
    ENTRY_TOKEN_INVALID: '页面停留过久，请重试。',
    CHALLENGE_FAILED: '安全验证未通过，请重试。',
    BUYER_BLOCKED: '您的账号暂时无法购买，请联系商家。',
    NOT_ELIGIBLE: '本场活动仅限受邀用户，请凭邀请码参加。',
    NOT_FOUND: '内容不存在，或属于其他账号。',
    SALE_NOT_FOUND: '该活动不存在。',
    ITEM_NOT_FOUND: '该商品不在本场活动中。',
    METHOD_NOT_ALLOWED: reload,
    SOLD_OUT: ({ remaining, mayReturn, nextUnitsAt }) =>
      nextUnitsAt
        ? `${remaining > 0 ? `目前仅剩 ${remaining} 件` : '本轮已抢完'}，${more(nextUnitsAt)}。`
        : `${remaining > 0 ? `仅剩 ${remaining} 件。` : '已抢光。'}${mayReturn ? '超时未付款的商品将重新开售。' : ''}`,
    LIMIT_REACHED: ({ limit, scope, otherSession, unpaidReservations, productLimit }) =>
      unpaidReservations
        ? `您的未付款订单已达本场上限（${limit} 笔）。请先支付待付款订单，或联系商家。`
        : otherSession
          ? '您已在其他场次购买过，每个账号限购一场。'
          : {
              item: `该商品每个账号限购 ${limit} 件${productLimit ? '（所有规格合计）' : ''}。`,
              sale: `本场活动每个账号限购 ${limit} 件。`,
              ip: `同一网络最多可购买 ${limit} 件。`,
            }[scope],
    PRICE_CHANGED: ({ total, maxTotal }) =>
      `价格有变动，合计由 ${formatMoney(maxTotal, 'zh-CN')} 变为 ${formatMoney(total, 'zh-CN')}，尚未下单。`,
    SALE_PAUSED: '活动已暂停，稍后继续。',
    SALE_ENDED: '活动已结束。已抢到的商品仍可付款。',
    INSUFFICIENT_STOCK: '库存不足。',
    INVALID_TRANSITION: ({ reason }) =>
      reason === 'address-needed-to-pay'
        ? '请先填写收货地址，再付款。'
        : reason === 'paid-in-shop'
          ? '请在商家的商城付款。'
          : '当前状态下无法进行此操作。',
    PAYLOAD_TOO_LARGE: '请求内容过大。',
    UNSUPPORTED_MEDIA_TYPE: reload,
    IDEMPOTENCY_KEY_REUSED: '您已提交过其他订单，请先查看订单。',
    SALE_NOT_OPEN: '还没到开抢时间，请稍候。',
    RATE_LIMITED: (refusal) => `操作过于频繁，请在 ${secondsOf(refusal)} 秒后重试。`,
    INTERNAL: '系统繁忙，请稍后重试。',
    OVERLOADED: '抢购太火爆了，请稍后重试。',
    UNAVAILABLE: '活动暂时无法访问，请重试。',
    OUTCOME_UNKNOWN: '暂时无法确认抢购结果，请重试，不会重复下单。',
    NO_ANSWER: ({ blockedOrigin, silence = 'unreachable' }) =>
      blockedOrigin ? '本页面无法显示该活动，请联系商家。' : `${silences[silence]}，不会重复下单。`,
    UNEXPECTED_ANSWER: '活动暂时无法访问，请重试，不会重复下单。',
  },
  phases: {
    loading: '正在加载活动。',
    upcoming: '活动即将开抢。',
    open: '活动进行中。',
    'sold-out': '已抢光。超时未付款的商品将重新开售。',
    paused: '活动已暂停，稍后继续。',
    ended: '活动已结束。',
  },
  moreAt: (time) => `本轮已抢完，${time} 再次开抢。`,
  moreComing: `本轮已抢完，${coming}。`,
  gone: '已抢光。',
  repeated: '您已抢到该商品。如需加购，请先付款或修改数量。',
  places: {
    draw: ({ joined }) => `已参与摇号${joined > 1 ? `，目前共有 ${formatCount(joined)} 人` : ''}。排队顺序随机产生。`,
    drawn: ({ ahead, unitsLeft }) => `已加入排队。${peopleAhead(ahead)}，共有 ${formatCount(unitsLeft)} 件商品。`,
    waiting: ({ ahead, unitsLeft }) => `${peopleAhead(ahead)}，剩余 ${formatCount(unitsLeft)} 件。`,
    paused: ({ ahead }) => `排队已暂停。${peopleAhead(ahead)}，您的名次不变。`,
    'sold-out': ({ ahead, unitsUnpaid, nextUnitsAt }) =>
      nextUnitsAt
        ? `本轮已抢完，${more(nextUnitsAt)}，届时将自动按排队顺序分配。${peopleAhead(ahead)}。`
        : unitsUnpaid === 0
          ? `已抢光，候补中。${peopleAhead(ahead)}。`
          : `已抢光，但还有 ${formatCount(unitsUnpaid)} 件尚未付款。商品重新放出时，将按排队顺序分配。${peopleAhead(ahead)}。`,
  },
  odds: {
    likely: '抢到的机会较大。',
    possible: '仍有机会抢到。',
    unlikely: '抢到的机会较小。',
  },
};

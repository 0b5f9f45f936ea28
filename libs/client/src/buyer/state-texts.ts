import { formatCount } from '../texts/format.js';
import { roughly } from '../texts/text-table.js';
import { textTable } from '../texts/translation.js';

/** The sentences of a buyer's states. Those about an order are the order's titles. */
export const stateTexts = textTable('buyerState', {
  en: {
    sentences: {
      loading: 'The sale is loading.',
      raffle: 'A draw decides who can buy.',
      upcoming: 'The sale has not opened yet.',
      open: 'The sale is open.',
      'your-turn': 'It is your turn.',
      paused: 'The sale continues soon. No need to reload.',
      'limit-reached': 'You cannot reserve more in this sale.',
      'sold-out': 'Everything is taken for now.',
      lost: 'Everything has sold out.',
      ended: 'This sale has ended. Thank you for coming.',
      withdrawn: 'The shop called this sale off.',
      'login-needed': 'Log in, and we reserve this for you at your turn.',
      'price-changed': 'The price has changed.',
      'on-waitlist': 'You are on the waitlist.',
      // Providers use the same address for a buyer who turns back.
      returned: 'If you have paid, your payment is being confirmed.',
    },
    willReserve: (variant: string | null) =>
      `We reserve this for you at your turn${variant ? `: ${variant}` : ''}. Keep this page open.`,
    inLine: (variant: string | null) => `You're in line${variant ? ` for ${variant}` : ''}. You can close this page.`,
    goneButInLine: (item: string) => `${item} is sold out, but you're still in line. You can close this page.`,
    /** Why the queue is passing over an entry. */
    skipped: {
      'part-costs-more':
        "With shipping, the available items cost more than you agreed to. Remove what's sold out to order them.",
      'limit-reached': 'Your request is on hold because it exceeds a purchase limit.',
      'unpaid-limit-reached': 'Your request is on hold because you have too many unpaid orders.',
      'buyer-blocked': "Your account can't order right now. Please contact the shop.",
      'other-session': 'Your request is on hold because you have an order in another session.',
    },
    drawAt: (time: string) => `Places are assigned at random (${time}).`,
    gone: (item: string) => `${item} is sold out.`,
    goneButKept: (item: string) =>
      `${item} is sold out. Keep this page open, and we reserve it at your turn if it comes back.`,
    fewOf: (item: string, count: number) => `Only ${count} left of ${item}.`,
    ahead: (count: number) =>
      count === 0
        ? 'You are next.'
        : `${count === 1 ? '1 person is' : `${formatCount(count)} people are`} ahead of you.`,
    joining: 'Keep this page open to get your place.',
    membersOnly: 'Members only. Your account is not on the list for this sale.',
    loginExpired: {
      reservation: 'Your login has expired. Log in again to pay.',
      request: 'Your login has expired. Log in again to see your request.',
    },

    moreAt: (time: string) => `There will be more at ${time}. This page then continues by itself.`,
    returns: {
      page: 'What others do not pay for in time comes back here.',
      line: 'What others do not pay for in time goes to the people in line.',
      list: 'What others do not pay for in time goes to the waitlist.',
    },
    wished: (items: string) => `If others do not pay for ${items}, we reserve it for you and tell you.`,
    logInToSee: (order: string) => `Log in to see your order ${order}, or to finish paying.`,
    refunds:
      'Paid orders that were not delivered yet are refunded. What you have received stays yours, without a refund.',
    draw: 'You take part in the draw for places in the line. Joining early gives no better number.',
    crowded: 'Many people are joining the line at the moment.',
    linePaused: 'The line stands still for a moment. You keep your place.',
    turnIn: (ms: number) =>
      `Your turn comes in about ${roughly(
        ms,
        (count) => `${count} seconds`,
        (count) => `${count} minutes`,
      )}.`,
  },
  'zh-CN': {
    sentences: {
      loading: '活动加载中。',
      raffle: '本场活动抽签决定购买资格。',
      upcoming: '活动尚未开始。',
      open: '活动正在进行。',
      'your-turn': '轮到您了。',
      paused: '活动稍后继续，无需刷新页面。',
      'limit-reached': '您在本场活动中无法再抢购。',
      'sold-out': '商品暂时已被抢完。',
      lost: '商品已全部售出。',
      ended: '活动已结束，感谢您的参与。',
      withdrawn: '商家取消了本场活动。',
      'login-needed': '登录后，轮到您时会自动为您抢购。',
      'price-changed': '价格有变。',
      'on-waitlist': '您已在候补名单上。',
      returned: '如果您已付款，我们正在确认。',
    },
    willReserve: (variant) => `轮到您时会自动为您抢购${variant ? ` ${variant}` : ''}，请不要关闭页面。`,
    inLine: (variant) => `您已在排队${variant ? `：${variant}` : ''}。关闭页面不影响排队。`,
    goneButInLine: (item) => `${item} 已售罄，您仍在队列中。关闭页面不影响排队。`,
    skipped: {
      'part-costs-more': '有货商品加上运费后超出了您确认的金额，移除已售罄的商品即可下单。',
      'limit-reached': '您的预约超出限购数量，暂时无法下单。',
      'unpaid-limit-reached': '您的未付款订单过多，暂时无法下单。',
      'buyer-blocked': '您的账号暂时无法下单，请联系商家。',
      'other-session': '您已在其他场次下单，本场暂时无法下单。',
    },
    drawAt: (time) => `排队顺序将于 ${time} 随机抽取。`,
    gone: (item) => `${item} 已售罄。`,
    goneButKept: (item) => `${item} 已售罄。请不要关闭页面，若有库存释放且轮到您，会自动为您抢购。`,
    fewOf: (item, count) => `${item} 仅剩 ${count} 件。`,
    ahead: (count) => (count === 0 ? '您排在最前面。' : `您前面还有 ${formatCount(count)} 人。`),
    joining: '正在为您取号，请不要关闭页面。',
    membersOnly: '本场活动仅限会员，您的账号不在名单中。',
    loginExpired: {
      reservation: '登录已过期，请重新登录后付款。',
      request: '登录已过期，请重新登录查看您的预约。',
    },

    moreAt: (time) => `${time} 继续放出，届时页面会自动更新，无需刷新。`,
    returns: {
      page: '他人超时未付款的商品会在这里重新放出。',
      line: '他人超时未付款的商品会按顺序留给仍在排队的用户。',
      list: '他人超时未付款的商品会按顺序留给候补名单上的用户。',
    },
    wished: (items) => `如果有人未付款，我们会为您保留 ${items}，并通知您。`,
    logInToSee: (order) => `登录后可查看订单 ${order}，或继续完成付款。`,
    refunds: '已付款但尚未交付的订单将退款；已收到的商品仍归您所有，不予退款。',
    draw: '您已参加排队抽签。加入的先后不影响抽到的号码。',
    crowded: '目前加入排队的人很多。',
    linePaused: '队伍暂时停止前进，您的号码仍然保留。',
    turnIn: (ms) =>
      `大约 ${roughly(
        ms,
        (count) => `${count} 秒`,
        (count) => `${count} 分钟`,
      )}后轮到您。`,
  },
});

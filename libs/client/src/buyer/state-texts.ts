import { formatCount } from '../texts/format.js';
import { textTable } from '../texts/translation.js';

/** The sentences of a buyer's states. Those about an order are the order's titles. */
export const stateTexts = textTable('buyerState', {
  en: {
    sentences: {
      loading: 'The sale is loading.',
      raffle: 'A draw decides who can buy.',
      upcoming: "The sale hasn't opened yet.",
      open: 'The sale is open.',
      paused: 'The sale will resume soon. No need to reload.',
      'limit-reached': "You've reached your limit for this sale.",
      'sold-out': 'Sold out for now.',
      lost: 'Everything has sold out.',
      ended: 'This sale has ended.',
      withdrawn: 'This sale was cancelled.',
      'login-needed': 'Log in to confirm your selection.',
      'price-changed': 'The price has changed.',
      // Providers use the same address for a buyer who turns back.
      returned: "If you've paid, your payment is being confirmed.",
    },
    willReserve: (variant: string | null) => `We'll try to reserve ${variant ?? 'this'} for you. Keep this page open.`,
    inLine: (variant: string | null) => `You're in the queue${variant ? ` for ${variant}` : ''}.`,
    goneButInLine: (item: string) => `${item} is sold out. You're on the waitlist.`,
    mayClose: 'You can close this page.',
    /** Why the queue is passing over an entry. */
    skipped: {
      'part-costs-more':
        "With shipping, the available items cost more than you agreed to. Remove what's sold out to order them.",
      'limit-reached': 'Your place is on hold because your selection exceeds a purchase limit.',
      'unpaid-limit-reached': 'Your place is on hold because you have too many unpaid orders.',
      'buyer-blocked': "Your account can't order right now. Please contact the shop.",
      'other-session': 'Your place is on hold because you have an order in another session.',
    },
    drawAt: (time: string) => `Places are assigned at random ${time.includes(' ') ? 'on' : 'at'} ${time}.`,
    gone: (item: string) => `${item} is sold out.`,
    goneButKept: (item: string) =>
      `${item} is sold out. Keep this page open and we'll try to reserve it if it comes back.`,
    fewOf: (item: string, count: number) => `${item}: only ${count} left.`,
    ahead: (count: number) =>
      count === 0
        ? "You're next."
        : `${count === 1 ? '1 person is' : `${formatCount(count)} people are`} ahead of you.`,
    membersOnly: "Members only. Your account doesn't have access to this sale.",
    loginExpired: {
      reservation: 'Your login has expired. Log in again to pay.',
      request: 'Log in to see your place in the queue.',
    },

    moreAt: (time: string) => `Next release: ${time}. No need to reload.`,
    moreComing: 'More are on their way. No need to reload.',
    returns: {
      page: 'Unpaid items go back on sale here.',
      line: 'Unpaid items go to the waitlist.',
    },
    logInToSee: (order: string) => `Log in to see your order ${order} or finish paying.`,
    refunds: "Undelivered orders will be refunded. Delivered items are yours to keep and won't be refunded.",
    draw: 'Places are assigned at random.',
    linePaused: "The queue is paused. You'll keep your place.",
  },
  'zh-CN': {
    sentences: {
      loading: '活动加载中。',
      raffle: '本场活动抽签决定购买资格。',
      upcoming: '活动即将开抢。',
      open: '正在抢购中。',
      paused: '活动稍后继续，无需刷新页面。',
      'limit-reached': '您已达本场限购上限。',
      'sold-out': '暂时抢光了。',
      lost: '来晚了，已全部抢光。',
      ended: '活动已结束，感谢您的参与。',
      withdrawn: '本场活动已取消。',
      'login-needed': '还差一步，请先登录。',
      'price-changed': '价格有变动。',
      returned: '如已付款，请稍候，支付结果确认中。',
    },
    willReserve: (variant) => `将自动为您抢购${variant ? ` ${variant}` : ''}，请勿关闭页面。`,
    inLine: (variant) => `已加入排队${variant ? `：${variant}` : ''}。`,
    goneButInLine: (item) => `${item} 已抢光，已为您转入候补。`,
    mayClose: '可放心关闭页面。',
    skipped: {
      'part-costs-more': '有货商品加上运费后超出了您确认的金额，删除已抢光的商品即可下单。',
      'limit-reached': '所选商品超出限购数量，暂时无法下单。',
      'unpaid-limit-reached': '您的未付款订单过多，暂时无法下单。',
      'buyer-blocked': '您的账号暂时无法下单，请联系商家。',
      'other-session': '您已在其他场次下单，本场暂时无法下单。',
    },
    drawAt: (time) => `${time} 摇号决定排队顺序。`,
    gone: (item) => `${item} 已抢光。`,
    goneButKept: (item) => `${item} 已抢光。请勿关闭页面，有货时将自动为您抢购。`,
    fewOf: (item, count) => `${item} 仅剩 ${count} 件。`,
    ahead: (count) => (count === 0 ? '下一位就是您。' : `您前面还有 ${formatCount(count)} 人。`),
    membersOnly: '本场为会员专享，您的账号暂无购买资格。',
    loginExpired: {
      reservation: '登录已过期，请重新登录后付款。',
      request: '登录后查看排队进度。',
    },

    moreAt: (time) => `${time} 再次开抢，届时页面会自动更新，无需刷新。`,
    moreComing: '正在补货，页面会自动更新，无需刷新。',
    returns: {
      page: '超时未付款的商品将重新开售。',
      line: '超时未付款的商品将按候补顺序分配。',
    },
    logInToSee: (order) => `登录后可查看订单 ${order}，或继续完成付款。`,
    refunds: '已付款未交付的订单将原路退款；已交付的商品无需退回，不作退款。',
    draw: '已参与摇号，排队顺序随机产生。',
    linePaused: '排队已暂停，您的名次不变。',
  },
});

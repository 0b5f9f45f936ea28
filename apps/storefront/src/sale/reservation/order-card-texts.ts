import { buyerTextsOf } from '@floodgate/pages';

export const useCardTexts = buyerTextsOf('orderCard', {
  en: {
    refunded: (count: number) => `${count} refunded`,
    yourOrder: 'Your order',
    logInToSeeOne: 'Log in with the account that placed this order.',
    otherAccount:
      "We couldn't find this order in your account. If you used another account or email address, log out and try that one.",
    allOrders: 'All my orders',
  },
  'zh-CN': {
    refunded: (count) => `已退款 ${count} 件`,
    yourOrder: '订单详情',
    logInToSeeOne: '请使用下单时的账号登录。',
    otherAccount: '当前账号下没有这笔订单。如果您是用其他账号或邮箱下单的，请退出后用该账号登录。',
    allOrders: '查看全部订单',
  },
});

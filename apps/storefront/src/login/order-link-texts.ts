import { buyerTextsOf } from '@floodgate/pages';

export const useOrderLinkTexts = buyerTextsOf('orderLink', {
  en: {
    expired: 'This link has expired. Log in to see your order.',
    logInForCodes: 'Log in to see your codes',
    logInForMore: 'Log in for receipts and order updates',
    logInToChange: 'Log in to change',
    logInToCancel: 'Log in to cancel',
    atShop: {
      logInForCodes: "Log in at the shop to see your codes. They're on the page where you joined this sale.",
      logInForMore: 'Log in at the shop for receipts and order updates.',
      logInToChange: 'Log in at the shop to change this.',
      logInToCancel: 'Log in at the shop to cancel.',
    },
    orderedAtShop: "Ordered with your account on the shop's own website? Log in at the shop instead.",
    savedThroughLink: (at: string) =>
      `Saved through the link in your email (${at}). If that wasn't you, change it now.`,
    hidden: 'Saved, and hidden here for your privacy.',
    checkFirst: "Please double-check. You'll need to log in to change this later.",
    back: 'Back to your order',
  },
  'zh-CN': {
    expired: '此链接已失效，请登录后查看订单。',
    logInForCodes: '登录后查看券码',
    logInForMore: '登录后查看收据和订单动态',
    logInToChange: '登录后修改',
    logInToCancel: '登录后取消订单',
    atShop: {
      logInForCodes: '请前往商家网站登录，在您参加本次活动的页面查看券码。',
      logInForMore: '请前往商家网站登录，查看收据和订单动态。',
      logInToChange: '如需修改，请前往商家网站登录。',
      logInToCancel: '如需取消订单，请前往商家网站登录。',
    },
    orderedAtShop: '如果您是用商家网站的账号下单的，请前往商家网站登录。',
    savedThroughLink: (at) => `已通过您邮件中的链接保存（${at}）。如非本人操作，请立即修改。`,
    hidden: '已保存。为保护您的隐私，此处不显示。',
    checkFirst: '请仔细核对，保存后需登录才能修改。',
    back: '返回订单',
  },
});

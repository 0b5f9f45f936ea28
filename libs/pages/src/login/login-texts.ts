import { buyerTextsOf } from '../texts/texts-of.js';

export const useLoginTexts = buyerTextsOf('login', {
  en: {
    logIn: 'Log in',
    notNow: 'Not now',
    yourName: 'Your name',
    nameHint: "This is a demo, so there's no password. Use letters, digits, dots, dashes or underscores.",
    nameFault: 'Use 1 to 64 letters, digits, dots, dashes or underscores.',
    loginFailed: "We couldn't log you in. Please try again.",
    retry: 'Try again',
    noLogin: 'Log in to the shop, then reopen this page.',
  },
  'zh-CN': {
    logIn: '登录',
    notNow: '暂不登录',
    yourName: '您的名字',
    nameHint: '可用字母、数字、点、短横线和下划线。演示环境，无需密码。',
    nameFault: '请输入 1 至 64 个字母、数字、点、短横线或下划线。',
    loginFailed: '登录失败，请重试。',
    retry: '重试',
    noLogin: '请先登录本店，再打开此页面。',
  },
});

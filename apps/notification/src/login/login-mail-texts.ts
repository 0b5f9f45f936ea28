import { textTable } from '@floodgate/client';

export const loginMailTexts = textTable('loginMails', {
  en: {
    heading: 'Your login code',
    subject: (shop: string) => `Your login code for ${shop}`,
    enter: 'Enter this code on the login page. It can be used once and expires in 10 minutes.',
    secret: 'Do not share it. We will never ask you for it.',
    notAsked: 'If you didn’t try to log in, you can ignore this email.',
    orLink: 'Or use the link below, which works once and expires in one hour.',
    doNotForward:
      'Don’t forward or share this email: anyone who has it can log in as you. We will never ask you for it.',
    logIn: 'Log in',
    linkHeading: 'Your login link',
    linkSubject: (shop: string) => `Your login link for ${shop}`,
    linkOnly:
      'Use the link below to log in. It works once and expires in one hour. We haven’t included a code because too many were requested for your address.',
    console: (shop: string) => (shop === '' ? 'the console' : `the ${shop} console`),
    forConsole: 'This login is for the console, where staff and merchants manage sales.',
  },
  'zh-CN': {
    heading: '您的登录验证码',
    subject: (shop: string) => `【${shop}】您的登录验证码`,
    enter: '请在登录页面输入，10 分钟内有效，仅可使用一次。',
    secret: '请勿泄露给他人，工作人员不会向您索要验证码。',
    notAsked: '如非本人操作，请忽略本邮件。',
    orLink: '也可点击下方链接登录，1 小时内有效，仅可使用一次。',
    doNotForward: '请勿转发本邮件，以免账号被他人登录。工作人员不会向您索要邮件内容。',
    logIn: '立即登录',
    linkHeading: '您的登录链接',
    linkSubject: (shop: string) => `【${shop}】您的登录链接`,
    linkOnly: '验证码获取过于频繁，请点击下方链接登录，1 小时内有效，仅可使用一次。',
    console: (shop: string) => `${shop}控制台`,
    forConsole: '本次登录的是控制台，供员工和商家管理活动。',
  },
});

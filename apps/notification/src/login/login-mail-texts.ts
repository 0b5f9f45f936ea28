import { textTable } from '@floodgate/client';

export const loginMailTexts = textTable('loginMails', {
  en: {
    heading: 'Your login code',
    subject: (shop: string) => `Your login code for ${shop}`,
    enter: 'Enter this code on the page where you requested it. It works once, and expires in 10 minutes.',
    secret: 'Do not share it. We will never ask you for it.',
    notAsked: 'If you did not request a code, you can ignore this email.',
    orLink: 'Or log in with the link below. It works once, and expires in one hour.',
    doNotForward: 'Do not forward or share this email: it lets anyone log in as you. We will never ask you for it.',
    logIn: 'Log in',
    linkHeading: 'Your login link',
    linkSubject: (shop: string) => `Your login link for ${shop}`,
    linkOnly:
      'Many codes were requested for your address, so this email has only a link. It works once, and expires in one hour.',
    console: (shop: string) => (shop === '' ? 'the console' : `the console of ${shop}`),
    forConsole: 'This login is for the console, where staff and merchants manage sales.',
  },
  'zh-CN': {
    heading: '您的登录验证码',
    subject: (shop: string) => `${shop}：您的登录验证码`,
    enter: '请在获取验证码的页面中输入。验证码 10 分钟内有效，仅可使用一次。',
    secret: '请勿告诉他人，我们不会向您索要验证码。',
    notAsked: '如非本人操作，请忽略此邮件。',
    orLink: '也可以通过下方链接登录。链接 1 小时内有效，仅可使用一次。',
    doNotForward: '请勿转发或分享此邮件，他人可借此登录您的账号。我们不会向您索要邮件内容。',
    logIn: '登录',
    linkHeading: '您的登录链接',
    linkSubject: (shop: string) => `${shop}：您的登录链接`,
    linkOnly: '您的邮箱获取验证码的次数过多，因此本邮件仅含登录链接。链接 1 小时内有效，仅可使用一次。',
    console: (shop: string) => `${shop}控制台`,
    forConsole: '本次登录的是控制台，供员工和商家管理活动。',
  },
});

import { textTable } from '@floodgate/client';

export const loginMailTexts = textTable('loginMails', {
  en: {
    heading: 'Your login code',
    subject: (shop: string) => `Your login code for ${shop}`,
    enter: 'Enter this code on the page where you requested it. It works once, and expires in 10 minutes.',
    secret: 'Do not share it. We will never ask you for it.',
    notAsked: 'If you did not request a code, you can ignore this email.',
  },
  'zh-CN': {
    heading: '您的登录验证码',
    subject: (shop: string) => `${shop}：您的登录验证码`,
    enter: '请在获取验证码的页面中输入。验证码 10 分钟内有效，仅可使用一次。',
    secret: '请勿告诉他人，我们不会向您索要验证码。',
    notAsked: '如非本人操作，请忽略此邮件。',
  },
});

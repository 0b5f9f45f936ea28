import { buyerTextsOf } from '@floodgate/pages';

export const useRemindTexts = buyerTextsOf('remind', {
  en: {
    waiting: 'We will email you before the sale opens.',
    sent: 'Reminder sent. We will email you if the time changes.',
    failed: 'We could not deliver the reminder to your email address.',
    remind: 'Remind me',
    cancel: 'Cancel reminder',
    logIn: 'Log in, and we will email you before the sale opens.',
    noAddress: 'Your account has no email address that we can write to.',
    tooLate: 'Reminders are no longer available for this sale.',
  },
  'zh-CN': {
    waiting: '我们会在开售前发邮件提醒您。',
    sent: '提醒已发送。如时间有变，我们会再通知您。',
    failed: '提醒邮件无法送达您的邮箱。',
    remind: '开售提醒',
    cancel: '取消提醒',
    logIn: '登录后，我们会在开售前发邮件提醒您。',
    noAddress: '您的账号没有可接收邮件的邮箱。',
    tooLate: '本场活动已无法设置提醒。',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useLogoutTexts = buyerTextsOf('logout', {
  en: {
    question: 'Lost a phone, or used a shared computer?',
    action: 'Log out everywhere',
    hint: "Your orders aren't affected. If the device has access to your email, change your email password first.",
  },
  'zh-CN': {
    question: '手机丢了，或用过公用电脑？',
    action: '退出所有设备',
    hint: '您的订单不受影响。如果该设备能收取您的邮件，请先修改邮箱密码。',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useLogoutTexts = buyerTextsOf('logout', {
  en: {
    question: 'Lost a phone, or used a shared computer?',
    action: 'Log out everywhere',
    hint: "Your orders aren't affected. If the device has access to your email, change your email password first.",
  },
  'zh-CN': {
    question: '手机丢失，或在公用电脑上登录过？',
    action: '退出所有设备的登录',
    hint: '订单不受影响。如该设备登录了您的邮箱，请先修改邮箱密码。',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useCodeFormTexts = buyerTextsOf('codeForm', {
  en: {
    code: 'Have an invitation code?',
    enterCode: 'Apply',
    codeWrong: "That code isn't valid. Check the spelling, or contact the shop.",
    codeAccepted: 'Invitation code applied.',
  },
  'zh-CN': {
    code: '输入邀请码',
    enterCode: '使用',
    codeWrong: '邀请码无效，请核对后重试或联系商家。',
    codeAccepted: '邀请码已生效。',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

export const useCodeFormTexts = buyerTextsOf('codeForm', {
  en: {
    code: 'Do you have an invitation code?',
    enterCode: 'Use it',
    codeWrong: 'This code is not valid. Check the spelling, or ask the shop.',
    codeAccepted: 'Your invitation code is accepted.',
  },
  'zh-CN': {
    code: '您有邀请码吗？',
    enterCode: '使用',
    codeWrong: '邀请码无效。请检查输入，或联系商家。',
    codeAccepted: '邀请码已生效。',
  },
});

import { buyerTextsOf } from '@floodgate/pages';

/** The texts of what buyers show at a counter. They are beside it, because the first view of the page does not need them. */
export const usePickupTexts = buyerTextsOf('pickup', {
  en: {
    show: 'Show this at pickup:',
    code: 'QR code of your order',
    codes: 'Your codes',
    showCodes: 'Show codes',
    voucher: (code: string) => `QR code of ${code}`,
    copy: 'Copy',
    copied: 'Copied',
    copyByHand: 'The code is selected and ready to copy.',
  },
  'zh-CN': {
    show: '取货时请出示：',
    code: '取货二维码',
    codes: '我的券码',
    showCodes: '查看券码',
    voucher: (code) => `${code} 的二维码`,
    copy: '复制',
    copied: '已复制',
    copyByHand: '已选中券码，请手动复制。',
  },
});

import { textsOf } from '@floodgate/pages';

/** Beside the card, because the first view of the page does not need them. */
export const usePickupTexts = textsOf({
  en: {
    title: 'Collect it',
    collect: (until: string, amount: string) => `Collect it by ${until}, and pay ${amount} there. Show this code:`,
    code: 'QR code with the number of your order',
    orSay: 'Or say:',
  },
  'zh-CN': {
    title: '取货',
    collect: (until, amount) => `请在 ${until} 前到店取货，并当场付款 ${amount}。取货时请出示此码：`,
    code: '包含订单号的二维码',
    orSay: '或报出：',
  },
});

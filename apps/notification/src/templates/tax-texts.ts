import { textTable } from '@floodgate/client';

/** The lines of a mail about the tax in an order. */
export const taxTexts = textTable('taxMails', {
  en: {
    charged: (rate: string) => `Includes VAT at ${rate}`,
    refunded: (rate: string) => `VAT at ${rate} in all refunds`,
    kept: (rate: string) => `VAT at ${rate} after refunds`,
    figures: (tax: string, net: string, gross: string) => `${tax} (net ${net}, gross ${gross})`,
  },
  'zh-CN': {
    charged: (rate) => `含增值税 ${rate}`,
    refunded: (rate) => `累计退款所含增值税 ${rate}`,
    kept: (rate) => `退款后增值税 ${rate}`,
    figures: (tax, net, gross) => `${tax}（不含税 ${net}，含税 ${gross}）`,
  },
});

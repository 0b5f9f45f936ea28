import type { BuyerLanguage } from '../texts/buyer-language.js';
import { formatCountdown } from '../texts/format.js';
import { textTable } from '../texts/translation.js';

export const paymentWaitTexts = textTable('paymentWait', {
  en: {
    notice: "Lots of people are paying right now. Your order is reserved, and you'll continue automatically.",
    countdown: (time: string) => `Your turn in ${time}`,
  },
  'zh-CN': {
    notice: '当前付款人数较多。订单已为您保留，轮到您时将自动跳转。',
    countdown: (time) => `${time} 后轮到您`,
  },
});

/** The texts for a buyer who is waiting for a turn to pay. The notice never changes, so it suits a live region. */
export function describePaymentWait(waitMs: number, language: BuyerLanguage): { notice: string; countdown: string } {
  const { notice, countdown } = paymentWaitTexts(language);
  return { notice, countdown: countdown(formatCountdown(waitMs, language)) };
}

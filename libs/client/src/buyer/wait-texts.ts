import { formatCount } from '../texts/format.js';
import { textTable } from '../texts/translation.js';

export const waitTexts = textTable('wait', {
  en: {
    aheadAbout: (count: number) => `About ${formatCount(count)} people are ahead of you.`,
    forItem: (item: string, position: string) => `${item}: ${position}`,
    onlyRestock: 'Your only chance is a cancellation or a restock.',
    byEmail: "We'll email you if you get it.",
    byShop: "We'll let you know if you get it.",
    keepOpen: 'Keep this page open to see if you get it.',
    timeToPay: (duration: string) => `You'll then have ${duration} to pay.`,
    eitherTimeToPay: (long: string, short: string) =>
      `You'll then have ${long} to pay, or ${short} if you waited less than a minute.`,
    dueBy: (time: string) => `Payment is due by ${time} at the latest.`,
    collectBy: (time: string) => `You'll then have until ${time} to pick it up.`,
    waitlistUntil: (time: string) => `The waitlist continues until ${time} at the latest.`,
  },
  'zh-CN': {
    aheadAbout: (count) => `您前面约有 ${formatCount(count)} 人。`,
    forItem: (item, position) => `${item}：${position}`,
    onlyRestock: '只能等待退单或补货。',
    byEmail: '抢到后将邮件通知您。',
    byShop: '抢到后将通知您。',
    keepOpen: '请勿关闭页面，结果将在本页公布。',
    timeToPay: (duration) => `届时请在 ${duration}内付款。`,
    eitherTimeToPay: (long, short) => `届时请在 ${long}内付款（排队不足 1 分钟则为 ${short}）。`,
    dueBy: (time) => `最晚须在 ${time} 前付款。`,
    collectBy: (time) => `届时请在 ${time} 前取货。`,
    waitlistUntil: (time) => `候补最晚于 ${time} 截止。`,
  },
});

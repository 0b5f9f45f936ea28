import { formatCount, textTable } from '@floodgate/client';

export const outlookTexts = textTable('outlook', {
  en: {
    deciding: "This can take up to two minutes. You're still in the queue, and there's no need to reload.",
    first: "You're first on the waitlist.",
    behind: (count: number) =>
      `You're on the waitlist behind ${count === 1 ? '1 person' : `${formatCount(count)} people`}.`,
    behindAbout: (count: number) => `You're on the waitlist behind about ${formatCount(count)} people.`,
    chances: {
      some: 'You have a chance if orders go unpaid.',
      low: 'Your chances are low.',
      restock: 'Your only chance is a cancellation or a restock.',
    },
    moreAt: (time: string) => `Next release: ${time}.`,
    moreComing: 'More are on their way. No need to reload.',
    otherSizes: (count: number) => `${count} other ${count === 1 ? 'size is' : 'sizes are'} available.`,
    otherOptions: 'Other options are available.',
    /** For a visitor who finds everything sold out. */
    join: {
      wave: 'Join the waitlist for the next release.',
      unpaid: 'Join the waitlist in case an order goes unpaid.',
      restock: 'Join the waitlist in case of a cancellation or a restock.',
    },
    /** In a first-come sale, which has no waitlist. */
    returns: {
      unpaid: (time: string) => `Items that aren't paid for within ${time} go back on sale here. No need to reload.`,
      restock: 'Items will only be back after a cancellation or a restock.',
    },
    missed: "Sorry, you didn't get it this time. You haven't been charged.",
  },
  'zh-CN': {
    deciding: '结果最迟两分钟内揭晓，排队仍然有效，无需刷新。',
    first: '您排在候补第一位。',
    behind: (count) => `候补中，前面还有 ${formatCount(count)} 人。`,
    behindAbout: (count) => `候补中，前面约有 ${formatCount(count)} 人。`,
    chances: { some: '如有人未付款，您还有机会。', low: '抢到的机会较小。', restock: '只能等待退单或补货。' },
    moreAt: (time) => `下一轮 ${time} 开抢。`,
    moreComing: '正在补货，马上开抢，无需刷新。',
    otherSizes: (count) => `另有 ${count} 个尺码有货。`,
    otherOptions: '其他款式仍有货。',
    join: {
      wave: '加入候补，下一轮按顺序分配。',
      unpaid: '加入候补，如有人未付款还有机会。',
      restock: '加入候补，如有退单或补货还有机会。',
    },
    returns: {
      unpaid: (time) => `下单后 ${time}内未付款的商品将重新开售，无需刷新。`,
      restock: '如有退单或补货，将重新开售。',
    },
    missed: '很遗憾，这次没有抢到。未产生任何扣款。',
  },
});

import { textTable } from '@floodgate/client';

/** The texts of the email to a buyer whose item has sold out. Counts arrive formatted. */
export const waitlistTexts = textTable('waitlistMails', {
  en: {
    waitlisted: 'You’re on the waitlist',
    missed: 'Sorry, your choice sold out',
    paragraph: (sentences: readonly string[]) => sentences.join(' '),
    soldOut: (item: string) => `${item} sold out before your turn.`,
    tooFew: (item: string) => `${item} is no longer available in the quantity you chose.`,
    first: 'You’re first on the waitlist.',
    behind: (count: string) => `${count === '1' ? '1 person is' : `${count} people are`} ahead of you on the waitlist.`,
    unpaid: (count: string) =>
      `${count === '1' ? '1 unit hasn’t' : `${count} units haven’t`} been paid for yet and could come back.`,
    nextWave: (time: string) => `More will be released on ${time}.`,
    chances: {
      some: 'You still have a chance.',
      low: 'Your chances are low.',
      restock: 'Your only chance is a cancellation or a restock.',
    },
    eitherWay: 'We’ll email you when your turn comes or the waitlist closes.',
    onlyIfWon: 'We’ll email you if your turn does come, but not when the waitlist closes.',
    notCharged: 'You haven’t been charged.',
    available: (items: readonly string[], hasMore: boolean) =>
      `Still available: ${items.join(', ')}${hasMore ? ' and more' : ''}.`,
    seeAvailable: 'See what’s available',
    seePosition: 'Check your position',
  },
  'zh-CN': {
    waitlisted: '已为您转入候补',
    missed: '很遗憾，您选的商品已抢光',
    paragraph: (sentences) => sentences.join(''),
    soldOut: (item) => `${item} 已抢光。`,
    tooFew: (item) => `${item} 库存不足，暂时无法按所选数量下单。`,
    first: '您排在候补第一位。',
    behind: (count) => `候补中，前面还有 ${count} 人。`,
    unpaid: (count) => `还有 ${count} 件未付款，超时后将按候补顺序分配。`,
    nextWave: (time) => `下一轮 ${time}开抢。`,
    chances: { some: '您还有机会。', low: '抢到的机会较小。', restock: '只能等待退单或补货。' },
    eitherWay: '无论是否抢到，都将邮件通知您。',
    onlyIfWon: '抢到后将邮件通知您，未抢到不再另行通知。',
    notCharged: '候补期间不会扣款。',
    available: (items, hasMore) => `以下商品还有货：${items.join('、')}${hasMore ? ' 等' : ''}。`,
    seeAvailable: '查看有货商品',
    seePosition: '查看候补进度',
  },
});

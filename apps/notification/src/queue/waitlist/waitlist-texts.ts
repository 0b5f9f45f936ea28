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
    waitlisted: '您已进入候补',
    missed: '很遗憾，所选商品已售罄',
    paragraph: (sentences) => sentences.join(''),
    soldOut: (item) => `${item} 在轮到您之前已售罄。`,
    tooFew: (item) => `${item} 的剩余数量少于您所选的数量。`,
    first: '您排在候补第一位。',
    behind: (count) => `您前面还有 ${count} 人在候补。`,
    unpaid: (count) => `目前有 ${count} 件尚未付款，可能重新放出。`,
    nextWave: (time) => `下一批将于 ${time} 开售。`,
    chances: { some: '您仍有机会。', low: '候补成功的机会较小。', restock: '只能等待退单或补货。' },
    eitherWay: '轮到您或候补结束时，我们都会发邮件通知您。',
    onlyIfWon: '如果轮到您，我们会发邮件通知；候补结束时不再另行通知。',
    notCharged: '目前未产生任何费用。',
    available: (items, hasMore) => `仍然有货：${items.join('、')}${hasMore ? ' 等' : ''}。`,
    seeAvailable: '看看有货的',
    seePosition: '查看候补进度',
  },
});

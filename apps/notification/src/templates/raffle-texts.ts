import { textTable } from '@floodgate/client';

/** The mails to entrants who have no order. */
export type RaffleMailKind = 'raffle-entered' | 'not-drawn' | 'raffle-over' | 'raffle-cancelled';

/** The texts of the mails to the entrants of a raffle. */
export const raffleTexts = textTable('raffleMails', {
  en: {
    entered: 'You’ve entered the raffle',
    changeUntil: (time: string) => `Entries close on ${time}. Until then, you can change or withdraw your entry.`,
    drawnBy: (round: string, time: string) =>
      `To keep it fair, the draw uses a public random number (beacon round ${round}), which will be published on ${time}.`,
    drawnAtClosing:
      'The draw takes place when entries close. It doesn’t use a public random number, so it can’t be independently verified.',
    resultFollows: 'We’ll email you the result. You haven’t been charged.',
    collectIfWon:
      'Pickup only: if you win, we’ll place the order for you, and you pay at pickup. We’ll email you the result.',
    keepMail: 'Keep this email if you’d like to verify the draw on the raffle page later.',
    pseudonym: 'Your entry in the list',
    won: 'You won the raffle',
    orNext: 'If you miss the deadline, it goes to the next person in the draw.',
    notDrawn: 'You haven’t won yet',
    yourPlace: (place: string, entries: string) => `Your position in the draw for this item is ${place} of ${entries}.`,
    number: 'Overall draw number',
    numberOf: (number: string, entries: string) => `${number} of ${entries}`,
    stillPossible: (until: string) =>
      `You still have a chance: until ${until}, anything a winner doesn’t pay for goes to the next person. We’ll email you if that’s you.`,
    over: 'Sorry, you didn’t win this time',
    notReached: 'The raffle has ended, and your entry wasn’t selected.',
    cancelled: 'The raffle was cancelled',
    entryEnded: 'Sorry, we had to cancel this raffle, so your entry is no longer active.',
    thanks: 'You haven’t been charged. Thank you for entering.',
    howToCheck: 'To verify the draw, log in on the raffle page and choose “Check my result”.',
    goToRaffle: 'Go to the raffle',
    ahead: 'Ahead of you for this item',
  },
  'zh-CN': {
    entered: '报名成功',
    changeUntil: (time) => `报名将于 ${time} 截止。在此之前，您可以修改或取消报名。`,
    drawnBy: (round, time) => `开奖结果由公开随机信标的第 ${round} 轮决定，该轮将于 ${time} 发布。`,
    drawnAtClosing: '报名截止后立即开奖。本次开奖不使用公开随机信标，因此无法证明其公平。',
    resultFollows: '我们会通过邮件通知您结果。您目前无需支付任何费用。',
    collectIfWon: '仅限自提：中签后将自动为您下单，取货时付款。我们会通过邮件通知您结果。',
    keepMail: '请保留本邮件。开奖后，您可以将其与抽签页面上的数据核对。',
    pseudonym: '您在名单中的编号',
    won: '恭喜您中签',
    orNext: '逾期未付款，名额将顺延给下一位。',
    notDrawn: '您暂未中签',
    yourPlace: (place, entries) => `此款共 ${entries} 人报名，您排在第 ${place} 位。排位靠前者中签。`,
    number: '总抽签号',
    numberOf: (number, entries) => `${number}（共 ${entries} 个）`,
    stillPossible: (until) =>
      `您仍有机会：在 ${until} 前，中签者未付款的商品将按号码顺延。轮到您时，我们会发邮件通知。`,
    over: '很遗憾，您未中签',
    notReached: '本次抽签已结束，您的报名未被抽中。',
    cancelled: '抽签已取消',
    entryEnded: '很抱歉，本次抽签已取消，您的报名已失效。',
    thanks: '您无需支付任何费用。感谢您的参与。',
    howToCheck: '您可以自行核验您的号码：打开抽签页面，登录后选择“核验我的结果”。',
    goToRaffle: '前往抽签页面',
    ahead: '该商品排在您前面的人数',
  },
});

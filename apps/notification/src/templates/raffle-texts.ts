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
    changeUntil: (time) => `${time}截止报名，截止前可修改或取消。`,
    drawnBy: (round, time) => `为保证公平，开奖将使用 ${time}发布的公开随机数（第 ${round} 期）。`,
    drawnAtClosing: '报名截止后立即开奖。本次抽签未采用公开随机数，结果无法核验。',
    resultFollows: '报名免费，开奖结果将邮件通知您。',
    collectIfWon: '仅限自提：中签后将自动为您下单，取货时付款。开奖结果将邮件通知您。',
    keepMail: '请保留本邮件，开奖后可前往活动页核验结果。',
    pseudonym: '报名编号',
    won: '恭喜中签',
    orNext: '超时未付款，名额将顺延给下一位。',
    notDrawn: '暂未中签',
    yourPlace: (place, entries) => `此款共 ${entries} 人报名，您排在第 ${place} 位，名次靠前者中签。`,
    number: '全场抽签号',
    numberOf: (number, entries) => `${number}（共 ${entries} 个）`,
    stillPossible: (until) => `您还有机会：${until}前如有中签者未付款，名额将按号码顺延，中签后将邮件通知您。`,
    over: '很遗憾，本次未中签',
    notReached: '本次抽签已结束，祝您下次好运。',
    cancelled: '抽签已取消',
    entryEnded: '很抱歉，本次抽签已取消，您的报名已失效。',
    thanks: '本次报名未产生任何扣款，感谢您的参与。',
    howToCheck: '如需核验，请登录活动页并点击“核验我的结果”。',
    goToRaffle: '查看抽签',
    ahead: '此款前面的人数',
  },
});

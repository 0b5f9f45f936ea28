import { textTable } from '@floodgate/client';

/** The texts of the mails to the entrants of a raffle. */
export const raffleTexts = textTable('raffleMails', {
  en: {
    won: 'You won the raffle',
    orNext: 'If you miss this deadline, it goes to the next number in the draw.',
    notDrawn: 'You have not won yet',
    yourNumber: (number: string, entries: string) =>
      `Your number in the draw is ${number} of ${entries}. The lowest numbers win first.`,
    stillPossible: (until: string) =>
      `You still have a chance: until ${until}, items that winners do not pay for go to the next numbers. If your turn comes, we will email you.`,
    over: 'The raffle is over',
    notReached: (number: string, entries: string) =>
      `Unfortunately, you did not win this time. Your number in the draw was ${number} of ${entries}.`,
    cancelled: 'The raffle was cancelled',
    entryEnded: 'We are sorry that it could not go ahead as planned. Your entry can no longer win.',
    thanks: 'You have not been charged. Thank you for entering.',
    howToCheck: 'You can check your number yourself: open the raffle, log in and choose “Check my result”.',
    goToRaffle: 'Go to the raffle',
    ahead: 'Ahead of you for this item',
  },
  'zh-CN': {
    won: '恭喜您中签',
    orNext: '逾期后，名额将顺延给下一个号码。',
    notDrawn: '您暂未中签',
    yourNumber: (number, entries) => `本次抽签共 ${entries} 人参加，您的号码是 ${number}。号码越小，越先中签。`,
    stillPossible: (until) =>
      `您仍有机会：在 ${until} 前，中签者未付款的商品将按号码顺延。轮到您时，我们会发邮件通知。`,
    over: '抽签已结束',
    notReached: (number, entries) => `很遗憾，您未中签。本次抽签共 ${entries} 人参加，您的号码是 ${number}。`,
    cancelled: '抽签已取消',
    entryEnded: '很抱歉，本次抽签已取消，您的报名已失效。',
    thanks: '您无需支付任何费用。感谢您的参与。',
    howToCheck: '您可以自行核验您的号码：打开抽签页面，登录后选择“核验我的结果”。',
    goToRaffle: '前往抽签页面',
    ahead: '该商品排在您前面的人数',
  },
});

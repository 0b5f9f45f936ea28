import { formatCount } from '@floodgate/client';
import { buyerTextsOf } from '@floodgate/pages';

const n = formatCount;
const counted = (count: number, one: string, other: string): string => `${n(count)} ${count === 1 ? one : other}`;

export const useRaffleTexts = buyerTextsOf('raffle', {
  en: {
    stages: {
      upcoming: 'Raffle coming up',
      open: 'Raffle open',
      closed: 'Entries closed',
      drawn: 'Raffle drawn',
      over: 'Raffle ended',
    },
    closesIn: 'Entries close in',
    oneEntry: 'One entry per person',
    closesAt: (time: string) => `Entries close ${time}`,
    winnersPay: (duration: string) => `Winners have ${duration} to pay`,
    how: 'Enter for a chance to buy. Entering is free, and entering early gives no advantage.',
    howAtPickup:
      'Pickup only. If you win, the item is ordered for you, and you pay when you collect it. Entering early gives no advantage.',
    noProof: 'This raffle uses no public random beacon, so its result cannot be proven.',
    paused: 'The raffle is paused. Units go to the next numbers when it continues.',
    units: (count: number) => counted(count, 'unit', 'units'),
    entries: (count: number) => counted(count, 'entry', 'entries'),

    logIn: 'Log in to enter the raffle.',
    logInToSee: 'Did you enter? Log in to see your result.',
    enter: 'Enter raffle',
    enterToOrder: 'Enter, with obligation to pay if I win',
    changeToOrder: 'Change to this, with obligation to pay if I win',
    collect: (price: string, time: string, place: string | null) =>
      `If I win, I collect it by ${time} and pay ${price}. Pickup only${place ? `: ${place}` : '.'}`,
    entering: 'Entering…',
    change: 'Change my entry to this',
    isEntered: 'You have entered for this',
    withdraw: 'Withdraw entry',
    withdrawHint: 'Entries are closed, so you cannot enter again.',
    keep: 'Keep my entry',
    saveReceipt: 'Save receipt',
    refusals: {
      closed: 'Entries are closed.',
      hasOrder: 'Your entry has won. If you do not want the item, cancel the order.',
      over: 'This raffle has ended.',
      perAddress: (limit: number) =>
        `Your internet connection has reached the limit of ${counted(limit, 'entry', 'entries')}.`,
      full: 'This raffle cannot take more entries.',
    },

    entered: 'You are in the raffle',
    enteredHint: (time: string) =>
      `You can change or withdraw your entry until ${time}. The draw follows, and you do not need to keep this page open.`,
    noUnits: 'This item has no units in the raffle',
    chooseAnother: 'Choose another one, and change your entry.',
    withdrawn: 'You have withdrawn your entry',
    enterAgain: 'You can enter again until entries close.',
    closed: 'Waiting for the draw',
    drawAt: (time: string) =>
      `The list of entries is final. The draw uses a public random value that is published at ${time}.`,
    drawLate: 'The list of entries is final. The draw takes place as soon as its public random value is available.',
    drawNow: 'The list of entries is final. The draw starts now.',
    onHold: 'Your entry is on hold',
    onHoldHint:
      'Your account is blocked. Your entry counts again when the block ends, unless its turn has passed by then. Please contact the shop.',
    yourPlace: (place: number, entries: number, units: number) =>
      `Your place for this item is ${n(place)} of ${n(entries)}, and it has ${counted(units, 'unit', 'units')}.`,
    number: (number: number, entries: number) => `Among all entries, you have number ${n(number)} of ${n(entries)}.`,
    granting: 'The numbers are drawn',
    grantingHint: 'Units go to the first places. Your result appears here.',
    waiting: 'You have not won yet',
    unpaid: (count: number) =>
      `${counted(count, 'unit is', 'units are')} not paid yet. Until the raffle ends, unpaid units go to the next places.`,
    noneUnpaid: 'No unit is waiting for payment. If one becomes free, it goes to the next place.',
    won: 'You won',
    yoursUntil: (time: string) => `It is yours until ${time}.`,
    orNext: 'Pay by then, or it goes to the next place.',
    otherSpelling: 'The order is in the account that entered last. Log in with that spelling of your email address.',
    orderEnded: 'You won, but your order has ended',
    lost: 'You did not win this time',
    lostHint: 'The raffle has ended. Thank you for entering.',
    calledOff: 'The raffle was called off',
    calledOffHint: 'We are sorry that it could not go ahead as planned. You have not been charged.',
    out: 'Your entry is out of the raffle',
    outReasons: {
      withdrawn: 'You withdrew your entry.',
      blocked: 'Your account was blocked during the raffle. Please contact the shop.',
      erased: 'Your personal data was erased.',
    },
    notEntered: 'You did not enter this raffle',
    myEntries: 'My entries',
    showRaffle: 'Show raffle',

    noBeacon:
      'This draw took place without the public beacon. The platform could have known the result in advance, so nobody can prove that the draw was fair.',
  },
  'zh-CN': {
    stages: { upcoming: '抽签即将开始', open: '抽签报名中', closed: '报名已截止', drawn: '已开奖', over: '抽签已结束' },
    closesIn: '距报名截止',
    oneEntry: '每人限报名一次',
    closesAt: (time) => `${time} 截止报名`,
    winnersPay: (duration) => `中签后请在 ${duration}内付款`,
    how: '报名参与抽签，中签即可购买。报名免费，早晚不影响中签概率。',
    howAtPickup: '仅限自提。中签后将自动为您下单，取货时付款。报名早晚不影响中签概率。',
    noProof: '本次抽签不使用公开随机信标，因此其结果无法证明。',
    paused: '抽签已暂停，恢复后将继续按号码顺序分配。',
    units: (count) => `共 ${n(count)} 件`,
    entries: (count) => `${n(count)} 人报名`,

    logIn: '登录后即可报名抽签。',
    logInToSee: '已经报名？登录后查看结果。',
    enter: '报名抽签',
    enterToOrder: '报名（中签即下单，须付款）',
    changeToOrder: '改报此款（中签即下单，须付款）',
    collect: (price, time, place) => `中签后请于 ${time} 前取货并支付 ${price}。仅限自提${place ? `：${place}` : '。'}`,
    entering: '正在报名…',
    change: '改为报名此款',
    isEntered: '已报名此款',
    withdraw: '取消报名',
    withdrawHint: '报名已截止，取消后无法重新报名。',
    keep: '保留报名',
    saveReceipt: '保存报名凭证',
    refusals: {
      closed: '报名已截止。',
      hasOrder: '您已中签。如不需要该商品，请取消订单。',
      over: '本次抽签已结束。',
      perAddress: (limit) => `同一网络最多可报名 ${n(limit)} 次，现已达到上限。`,
      full: '本次抽签的报名人数已满。',
    },

    entered: '报名成功',
    enteredHint: (time) => `${time} 前可修改或取消报名。截止后开奖，无需停留在本页面。`,
    noUnits: '此款没有可抽签的库存',
    chooseAnother: '请选择其他款式并修改报名。',
    withdrawn: '您已取消报名',
    enterAgain: '截止前可重新报名。',
    closed: '等待开奖',
    drawAt: (time) => `报名名单已锁定。开奖将使用 ${time} 发布的公开随机数。`,
    drawLate: '报名名单已锁定。获取到公开随机数后立即开奖。',
    drawNow: '报名名单已锁定，即将开奖。',
    onHold: '您的报名已暂停',
    onHoldHint: '您的账号已被限制。限制解除后，只要尚未错过您的顺位，报名将恢复有效。请联系商家。',
    yourPlace: (place, entries, units) => `此款共 ${n(units)} 件、${n(entries)} 人报名，您排在第 ${n(place)} 位。`,
    number: (number, entries) => `在全部 ${n(entries)} 个报名中，您的号码是 ${n(number)}。`,
    granting: '号码已抽出',
    grantingHint: '商品按号码从小到大分配，结果将显示在这里。',
    waiting: '暂未中签',
    unpaid: (count) => `还有 ${n(count)} 件未付款，抽签结束前，逾期未付的商品将按排位顺延。`,
    noneUnpaid: '目前没有待付款的商品。如有商品退回，将顺延给下一个号码。',
    won: '恭喜中签',
    yoursUntil: (time) => `商品为您保留至 ${time}。`,
    orNext: '逾期未付将顺延给下一位。',
    otherSpelling: '订单属于最后报名的账号，请使用当时填写的邮箱写法登录。',
    orderEnded: '您已中签，但订单已关闭',
    lost: '很遗憾，本次未中签',
    lostHint: '抽签已结束，感谢您的参与。',
    calledOff: '抽签已取消',
    calledOffHint: '很抱歉，本次抽签未能按计划进行。您无需支付任何费用。',
    out: '您的报名已失效',
    outReasons: {
      withdrawn: '您已取消报名。',
      blocked: '您的账号在抽签期间被限制，请联系商家。',
      erased: '您的个人数据已删除。',
    },
    notEntered: '您未报名本次抽签',
    myEntries: '我的抽签报名',
    showRaffle: '查看抽签',

    noBeacon: '本次开奖未使用公开随机信标。平台有可能提前知道结果，因此无法证明开奖是公平的。',
  },
});

/** Chinese has no space between sentences. */
export const paragraph = (...sentences: string[]): string => sentences.join(' ').replaceAll('。 ', '。');

export type RaffleTexts = ReturnType<typeof useRaffleTexts>;

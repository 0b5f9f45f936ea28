import { formatCount as n } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted, type Phrase } from '../../parts/words.js';
import type { Stage } from './raffle-stage.js';

/** What a raffle does, and what happens next. */
type Stages = Record<Stage, (times: { entriesClose: string; ends: string }) => readonly [string, string]>;

const stagesEnglish: Stages = {
  upcoming: ({ entriesClose }) => ['Entries are not open yet', `The draw follows when they close on ${entriesClose}.`],
  open: ({ entriesClose }) => ['Entries are open', `The draw follows when they close on ${entriesClose}.`],
  closed: () => ['Entries are closed', 'The draw starts automatically once its public random number is published.'],
  drawing: () => ['Entries are closed', 'The numbers are being drawn, without a public random number.'],
  late: ({ ends }) => [
    'The draw is delayed',
    `Its public random number has not arrived. Without a draw by ${ends}, no one wins.`,
  ],
  drawn: ({ ends }) => ['Numbers are drawn', `Each free unit goes to the next number, until ${ends}.`],
  paused: () => ['The raffle is paused', 'No one gets a unit until it is resumed. Entries close as planned.'],
  sold: () => ['All units are paid for', 'Units that are added or refunded go to the next numbers.'],
  over: () => ['The raffle is over', 'No more units go to the next numbers.'],
  undrawn: () => ['The raffle ended without a draw', 'No one has won.'],
};
const stagesChinese: Stages = {
  upcoming: ({ entriesClose }) => ['报名尚未开始', `${entriesClose} 报名截止，随后抽签。`],
  open: ({ entriesClose }) => ['正在报名', `${entriesClose} 报名截止，随后抽签。`],
  closed: () => ['报名已截止', '公开随机数发布后将自动抽签。'],
  drawing: () => ['报名已截止', '正在抽签，未使用公开随机数。'],
  late: ({ ends }) => ['抽签已延迟', `尚未获取到公开随机数。若到 ${ends} 仍未抽签，将无人中签。`],
  drawn: ({ ends }) => ['已完成抽签', `${ends} 之前，空出的商品会顺延给下一个号码。`],
  paused: () => ['抽签活动已暂停', '恢复前不再分配商品。报名截止时间不变。'],
  sold: () => ['全部商品已付款', '新增或退款的商品会顺延给下一个号码。'],
  over: () => ['抽签活动已结束', '商品不再顺延。'],
  undrawn: () => ['活动已结束，未进行抽签', '无人中签。'],
};

/** The warnings that the checks of a sale have for a raffle. */
export const raffleWarnings: readonly Phrase[] = [
  [
    /No beacon is configured/,
    'The platform has no source of public random numbers. It could know the result in advance, so the draw cannot be proven.',
    '平台未配置公开随机数来源。平台有可能预先知道结果，因此开奖无法获得证明。',
  ],
  [
    /closes before the first winners must pay/,
    'It ends too early for unpaid units to go to the next numbers.',
    '结束时间过早，未付款的商品无法顺延。',
  ],
];

export const useRaffleTexts = textsOf({
  en: {
    title: 'Raffle',
    modeHints: {
      race: 'Buyers buy from the opening, while stock lasts.',
      lottery:
        'Buyers enter for one unit of one product. When entries close, a draw gives everyone a number, and the lowest numbers can buy.',
    },
    times: { opensAt: 'Entries open', entriesCloseAt: 'Entries close', closesAt: 'Raffle ends' },
    rounds: (count: number) =>
      count > 1 ? `Time for ${n(count)} rounds of winners` : 'Too early for unpaid units to go to the next numbers.',
    onlyInvited: 'Only invited buyers can enter',
    manyAccounts:
      'Each email address can enter once, so a person with many accounts has many chances. For a fairer raffle, invite only buyers you know.',
    approveHint: (time: string) => `It is a raffle. Entries close on ${time}, and a draw decides who can buy.`,
    pauseHint: 'No one gets a unit until you resume. Buyers can still enter and pay, and all times stay as planned.',
    endHint: 'Everyone who has not won yet loses. A draw that has not taken place is cancelled.',
    addedUnits: 'After the draw, they go to the next numbers. Only the platform’s team can remove them again.',
    listedClosed: 'Raffle, entries closed',
    stages: stagesEnglish,
    unknown: 'Its status is not known right now.',
    askTeam: 'Contact your platform team: they can start the draw without it.',
    unproven: 'This draw had no public random number, so the platform could have known its result.',
    entries: 'Entries',
    units: 'Units',
    unpaid: 'Awaiting payment',
    paid: 'Paid',
    lastNumber: 'Last winning number',
    byProduct: 'Entries by product',
    product: 'Product',
    proof: 'Values of the draw',
    proofHint: 'These values are public. Buyers check their number with them.',
    seedHash: 'Fingerprint of the platform’s secret',
    digest: 'Fingerprint of the entries (digest)',
    round: 'Round of the public random number',
    roundAt: 'Time of the round',
    drawnAt: 'Drawn',
    randomness: 'Public random number',
    seed: 'The platform’s secret (seed)',
    goAhead: 'Draw now',
    goAheadTitle: (title: string) => `Draw ${title} without the public random number?`,
    lost: 'The draw will depend only on the platform’s own values.',
    lostHint: 'The platform could have known the result in advance. Buyers’ pages and the export will say so.',
    lastTry: 'If the number can be fetched now, it is still used. A draw cannot be undone.',
    reason: 'Reason',
    reasonHint: 'Saved in the audit log.',
    wentAhead: 'The draw has started',
    live: { entries: 'entries', unpaid: 'winners yet to pay', more: 'View raffle' },
    advice: {
      'item-sold-out': ({ item, count }: { item: string; count: number }): [string, string] => [
        `${item} sold out, and ${count === 1 ? '1 entry' : `${n(count)} entries`} got no unit.`,
        'Offer more of it.',
      ],
      unpaid: ({ count }: { count: number }): [string, string] => [
        `${counted(count, 'winner')} did not pay in time.`,
        'Check the hours to pay, and leave time for several rounds.',
      ],
      unsold: ({ count }: { count: number }): [string, string] => [
        `${counted(count, 'unit')} did not sell.`,
        'Offer fewer units, or share the link earlier to get more entries.',
      ],
    },
  },
  'zh-CN': {
    title: '抽签',
    modeHints: {
      race: '开售后即可购买，售完为止。',
      lottery: '买家选择一件商品报名。报名截止后，每人抽得一个号码，号码最小的买家可以购买。',
    },
    times: { opensAt: '报名开始', entriesCloseAt: '报名截止', closesAt: '活动结束' },
    rounds: (count) => (count > 1 ? `可进行 ${n(count)} 轮分配` : '时间过早，未付款的商品无法顺延。'),
    onlyInvited: '仅限受邀买家报名',
    manyAccounts: '每个邮箱可报名一次，因此账号多的人机会也多。为了更加公平，建议只邀请您熟悉的买家。',
    approveHint: (time) => `这是抽签活动。${time} 报名截止，由抽签决定谁可以购买。`,
    pauseHint: '恢复前不再分配商品。买家仍可报名和付款，各项时间不变。',
    endHint: '尚未中签的买家将全部落选。尚未进行的抽签将被取消。',
    addedUnits: '抽签后，新增商品会顺延给后面的号码。增加后只有平台可以减少。',
    listedClosed: '抽签，报名已截止',
    stages: stagesChinese,
    unknown: '暂时无法获取状态。',
    askTeam: '请联系平台团队，他们可以不使用该随机数直接抽签。',
    unproven: '本次抽签未使用公开随机数，平台有可能预先知道结果。',
    entries: '报名数',
    units: '件数',
    unpaid: '待付款',
    paid: '已付款',
    lastNumber: '最大中签号码',
    byProduct: '各商品报名情况',
    product: '商品',
    proof: '开奖数据',
    proofHint: '以下数值均已公开，买家可据此核验自己的号码。',
    seedHash: '平台种子的指纹',
    digest: '报名名单的指纹（摘要）',
    round: '公开随机数的轮次',
    roundAt: '该轮发布时间',
    drawnAt: '抽签时间',
    randomness: '公开随机数',
    seed: '平台种子',
    goAhead: '立即抽签',
    goAheadTitle: (title) => `不使用公开随机数，直接为“${title}”抽签？`,
    lost: '抽签将只取决于平台自己的数据。',
    lostHint: '平台有可能预先知道结果。买家页面和导出文件都会注明这一点。',
    lastTry: '若此时能获取到该随机数，仍会使用。抽签无法撤销。',
    reason: '原因',
    reasonHint: '将记入审计日志。',
    wentAhead: '抽签已开始',
    live: { entries: '报名数', unpaid: '待付款的中签者', more: '查看抽签' },
    advice: {
      'item-sold-out': ({ item, count }) => [
        `“${item}”已售罄，另有 ${n(count)} 位报名者未中签。`,
        '建议增加该商品的库存。',
      ],
      unpaid: ({ count }) => [`${n(count)} 位中签者超时未付款。`, '请检查付款时限，并为多轮顺延留出时间。'],
      unsold: ({ count }) => [`${n(count)} 件商品未售出。`, '可以减少库存，或提前分享链接以吸引更多报名。'],
    },
  },
});

import { formatCount as n } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';
import { counted } from '../../parts/words.js';
import type { Stage } from './raffle-stage.js';

/** What a raffle does, and what happens next. */
type Stages = Record<Stage, (times: { entriesClose: string; ends: string }) => readonly [string, string]>;

const stagesEnglish: Stages = {
  upcoming: ({ entriesClose }) => [
    'Entries are not open yet',
    `The draw takes place after entries close on ${entriesClose}.`,
  ],
  open: ({ entriesClose }) => ['Entries are open', `The draw takes place after entries close on ${entriesClose}.`],
  closed: () => ['Entries are closed', 'The draw starts automatically once its public random number is published.'],
  drawing: () => ['Entries are closed', 'The draw is running without a public random number.'],
  late: ({ ends }) => [
    'The draw is delayed',
    `Still waiting for the public random number. If there’s no draw by ${ends}, no one wins.`,
  ],
  drawn: ({ ends }) => ['Draw complete', `Unclaimed items are offered to runners-up until ${ends}.`],
  paused: () => ['The raffle is paused', 'No winners are selected until it resumes. Entries close as scheduled.'],
  sold: () => ['Sold out and fully paid', 'Added or refunded stock is offered to runners-up.'],
  over: () => ['The raffle has ended', 'No more winners will be selected.'],
  undrawn: () => ['The raffle ended without a draw', 'There were no winners.'],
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

export const useRaffleTexts = textsOf({
  en: {
    title: 'Raffle',
    modeHints: {
      race: 'Early buyers are ranked at random just before the sale opens. Later buyers follow in order of arrival.',
      lottery: 'Each buyer enters for one item. When entries close, a random draw decides who can buy.',
      'first-come':
        'The fastest type: every tap gets an answer at once, with no queue or waitlist. It favours fast connections and bots.',
    },
    times: { opensAt: 'Entries open', entriesCloseAt: 'Entries close', closesAt: 'Raffle ends' },
    rounds: (count: number) =>
      count > 1 ? `Allows ${n(count)} rounds of winners` : 'Too soon to offer unpaid items to runners-up.',
    onlyInvited: 'Only invited buyers can enter',
    manyAccounts:
      'Entry is limited per email address, so someone with several accounts gets several chances. For a fairer raffle, invite only buyers you know.',
    approveHint: (time: string) => `This is a raffle. Entries close on ${time}, then a draw decides who can buy.`,
    pauseHint: 'No winners are selected until you resume. Buyers can still enter and pay, and deadlines don’t change.',
    endHint: 'No more winners will be selected, and any pending draw is cancelled.',
    addedUnits: 'After the draw, new stock goes to runners-up. Only your platform team can remove it.',
    listedClosed: 'Raffle, entries closed',
    stages: stagesEnglish,
    unknown: 'Status is temporarily unavailable.',
    askTeam: 'Your platform team can start the draw without it.',
    unproven: 'This draw had no public random number, so the platform could have known its result.',
    lastNumber: 'Last winning number',
    proof: 'Draw data',
    proofHint: 'This data is public, so buyers can verify their number.',
    seedHash: 'Seed fingerprint',
    digest: 'Entry list fingerprint (digest)',
    round: 'Randomness round',
    roundAt: 'Round time',
    drawnAt: 'Drawn',
    randomness: 'Public random number',
    seed: 'Platform seed',
    goAhead: 'Draw now',
    goAheadTitle: (title: string) => `Draw ${title} without the public random number?`,
    lost: 'The draw will rely only on the platform’s own data.',
    lostHint: 'The sale page and export will disclose that the platform could have known the result in advance.',
    lastTry: 'We’ll try once more to fetch the number first. A draw cannot be undone.',
    reason: 'Reason',
    reasonHint: 'Saved in the audit log.',
    wentAhead: 'The draw has started',
    live: { more: 'View raffle' },
    advice: {
      'item-sold-out': ({ item, count }: { item: string; count: number }): [string, string] => [
        `${item} sold out, and ${count === 1 ? '1 entry' : `${n(count)} entries`} missed out.`,
        'Stock more next time.',
      ],
      unpaid: ({ count }: { count: number }): [string, string] => [
        `${counted(count, 'winner')} did not pay in time.`,
        'Review the time to pay, and allow for several rounds.',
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
      race: '提前排队的买家在开售前随机排序，之后加入的按先后顺序排在后面。',
      lottery: '买家选择一件商品报名。报名截止后，每人抽得一个号码，号码最小的买家可以购买。',
      'first-come': '速度最快：先到先得，点击后立即出结果，没有排队和候补。网速快的买家和抢购脚本更占优势。',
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
    lastNumber: '最大中签号码',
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
    live: { more: '查看抽签' },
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

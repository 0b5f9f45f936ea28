import { formatCount as n } from '@floodgate/client';
import { buyerTextsOf } from '@floodgate/pages';

const counted = (count: number, one: string, other: string): string => `${n(count)} ${count === 1 ? one : other}`;

export const useCheckTexts = buyerTextsOf('raffleCheck', {
  en: {
    values: 'Values of the draw',
    pseudonym: 'Your entry in the list',
    digest: 'Digest of the list',
    seedHash: 'Hash of the seed',
    seed: 'Seed',
    round: 'Round of the public beacon',
    randomness: 'Random value',
    atDrand: (round: number) => `Compare round ${round} at drand`,
    steering: {
      title: 'After entries closed, by the platform’s own count:',
      none: 'By the platform’s own count, no entry was removed after the closing, and no winner was cancelled or given less time to pay.',
      blocked: 'Entries blocked',
      erased: 'Entries erased',
      withdrawn: 'Entries withdrawn',
      cancelled: 'Winners cancelled by staff',
      shortTime: 'Winners with less time to pay',
    },

    check: 'Check my result',
    checking: 'Checking…',
    verdicts: { proven: 'Proven.', consistent: 'Consistent, but not proven.', wrong: 'Wrong.' },
    listed: 'The list has an entry that belongs to your account alone.',
    stamped: (authority: string, time: string) =>
      `The witness “${authority}” stamped the list (${time}) before the random value was known.`,
    verified: 'The random value has the signature of the public beacon drand.',
    lost: (winners: number, units: number) =>
      `Your item had ${counted(units, 'unit', 'units')}, and ${counted(winners, 'winner', 'winners')} drew a lower number than you.`,
    won: (place: number) => `You are in place ${n(place)} among the winners of your item.`,
    follows: (number: number, place: number) =>
      `Your browser also gets number ${n(number)}. That is place ${n(place)} among the entries for your item.`,
    missing: {
      title: 'Missing for a proof:',
      beacon: 'A random value from a beacon that this page knows. The platform could have chosen it.',
      witness:
        'A time stamp from before the draw that this page can trust. The platform could have changed the list afterwards.',
      result: 'Winners who account for your result. Perhaps not all units have been given out.',
    },
    notShown: {
      title: 'This check does not show:',
      people: 'that each entry is a different person.',
      oneList:
        'that the platform had only one list stamped. Compare the round and your entry, under “Values of the draw”, with your confirmation email.',
      later: 'that the winners got their items, or who got the units that were not paid.',
      own: 'that this entry in the list is yours alone.',
      page: 'that this page is honest, because it comes from the platform. Floodgate’s client runs the same check on your own computer.',
    },
    faults: {
      unchanged: 'The list, the round or the hash of the seed has changed since this browser first saw it.',
      seed: 'The seed does not match its published hash.',
      beacon:
        'The random value is not from the round of the beacon that had to decide the draw, or it was known before entries closed.',
      stamp: 'The time stamp is damaged, or it is about another list or other terms.',
      list: 'The list of entries does not match its published digest.',
      entry: 'The list does not have your entry with the item that you chose, or the entry shown is not yours.',
      winners: 'One of the winners is not in the list for your item, or is named twice.',
      'passed-over': 'You should have won: a unit of your item went to a higher number than yours.',
      number: 'Your number does not follow from the list and the values of the draw.',
    },
    failedHint: 'Save your receipt, and contact the shop.',
    notChecked: 'The check could not load its data. Please try again.',
  },
  'zh-CN': {
    values: '开奖数据',
    pseudonym: '您在名单中的编号',
    digest: '名单摘要',
    seedHash: '种子的哈希值',
    seed: '种子',
    round: '公开随机信标的轮次',
    randomness: '随机数',
    atDrand: (round) => `在 drand 核对第 ${round} 轮`,
    steering: {
      title: '据平台自行统计，报名截止后：',
      none: '据平台自行统计，报名截止后没有报名被移除，也没有中签者被取消或被缩短付款时间。',
      blocked: '被屏蔽的报名',
      erased: '被删除的报名',
      withdrawn: '本人取消的报名',
      cancelled: '被工作人员取消的中签者',
      shortTime: '付款时间不足的中签者',
    },

    check: '核验我的结果',
    checking: '正在核验…',
    verdicts: { proven: '已获证明。', consistent: '数据一致，但未获证明。', wrong: '结果有误。' },
    listed: '名单中有一条只属于您账号的报名。',
    stamped: (authority, time) => `见证方“${authority}”于 ${time} 为名单加盖了时间戳，早于随机数公布。`,
    verified: '随机数带有公开随机信标 drand 的签名。',
    lost: (winners, units) => `此款共 ${n(units)} 件，有 ${n(winners)} 位中签者的号码比您小。`,
    won: (place) => `您在此款的中签者中排第 ${n(place)} 位。`,
    follows: (number, place) => `您的浏览器算出的号码也是 ${n(number)}，在报名此款的人中排第 ${n(place)} 位。`,
    missing: {
      title: '要构成证明，还缺少：',
      beacon: '来自本页面已知信标的随机数。该随机数有可能由平台自行选定。',
      witness: '开奖前加盖、且本页面可以信任的时间戳。平台有可能事后改动名单。',
      result: '足以说明您这一结果的中签名单。可能还有商品未分配。',
    },
    notShown: {
      title: '本次核验无法证明：',
      people: '每个报名都来自不同的人。',
      oneList: '平台只为一份名单申请了时间戳。请将“开奖数据”中的轮次和您的编号与报名确认邮件核对。',
      later: '中签者确实拿到了商品，以及未付款的商品最终给了谁。',
      own: '名单中的这条报名只属于您一人。',
      page: '本页面自身可信，因为它由平台提供。您可以用 Floodgate 客户端在自己的电脑上运行同样的核验。',
    },
    faults: {
      unchanged: '名单、轮次或种子的哈希值与本浏览器最初看到的不同。',
      seed: '种子与公布的哈希值不符。',
      beacon: '随机数并非来自应当决定本次开奖的信标轮次，或在报名截止前就已公布。',
      stamp: '时间戳已损坏，或对应的是另一份名单或其他条款。',
      list: '报名名单与公布的摘要不符。',
      entry: '名单中没有您的报名及所选商品，或显示的报名并不属于您。',
      winners: '有中签者不在此款的报名名单中，或被重复列出。',
      'passed-over': '您本应中签：此款有一件分给了号码比您大的人。',
      number: '根据名单和开奖数据算不出您的号码。',
    },
    failedHint: '请保存报名凭证并联系商家。',
    notChecked: '核验所需的数据加载失败，请重试。',
  },
});

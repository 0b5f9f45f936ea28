import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';

const providers = (names: Partial<Record<string, string>>) => names;

export const useWorkspaceTexts = textsOf({
  en: {
    backToSales: 'Back to all sales',
    tabsLabel: 'Sale',
    tabs: { overview: 'Overview', entrants: 'Entrants', orders: 'Orders', products: 'Products', settings: 'Settings' },
    moreActions: 'More actions',
    fromFile: (reference: string) =>
      `Managed by your sales file as “${reference}”. Applying the file again overwrites edits to the terms it lists.`,
    waitlistRuns: 'Its waitlist is still selling.',
    steps: {
      submit: 'Submit this sale when it’s ready',
      submitted: 'Waiting for an approver',
      exclusion: 'An exclusion needs your approval',
      groupHint: 'A group this large may be one reseller, or a company or university.',
      share: 'Share the link',
      shareHint: 'Buyers can visit the sale page before the opening.',
    },
    allProducts: (count: number) => (count === 1 ? 'View details' : `View all ${formatCount(count)}`),
    asTable: 'Show all figures',
    asGrid: 'Show sizes as a grid',
    summary: 'Summary',
    terms: 'Terms',
    editTerms: 'Edit terms',
    payments: 'Payments',
    providers: providers({ stripe: 'Stripe', alipay: 'Alipay', 'wechat-pay': 'WeChat Pay', sandbox: 'Sandbox' }),
    modes: { test: 'Test mode', live: 'Live mode', unknown: 'Mode unknown' },
    ownCheckout: 'Your own checkout',
    noProvider: 'No provider accepts this currency',
    providersUnknown: 'Couldn’t be loaded',
    noEntrantsYet: 'Entrants appear here once the sale is published.',
    entrantsPurged: 'This sale’s entrants were deleted along with its other records.',
  },
  'zh-CN': {
    backToSales: '返回活动列表',
    tabsLabel: '活动',
    tabs: { overview: '概览', entrants: '参与者', orders: '订单', products: '商品', settings: '设置' },
    moreActions: '更多操作',
    fromFile: (reference) =>
      `此活动由活动文件管理，标识为“${reference}”。再次应用该文件时，文件中列出的规则会覆盖您的修改。`,
    waitlistRuns: '候补仍在进行中。',
    steps: {
      submit: '准备好后请提交审批',
      submitted: '等待审批人处理',
      exclusion: '有一项排除申请等待您审批',
      groupHint: '人数这么多的群体可能是同一个黄牛，也可能是公司或学校。',
      share: '分享活动链接',
      shareHint: '开售前买家即可访问活动页面。',
    },
    allProducts: (count) => (count === 1 ? '查看详情' : `查看全部 ${formatCount(count)} 种`),
    asTable: '查看全部数据',
    asGrid: '按规格网格显示',
    summary: '活动摘要',
    terms: '活动规则',
    editTerms: '修改规则',
    payments: '收款渠道',
    providers: providers({ stripe: 'Stripe', alipay: '支付宝', 'wechat-pay': '微信支付', sandbox: '模拟支付' }),
    modes: { test: '测试模式', live: '正式收款', unknown: '模式未知' },
    ownCheckout: '自有商城收款',
    noProvider: '没有支持此币种的支付渠道',
    providersUnknown: '暂时无法获取',
    noEntrantsYet: '活动发布后，参与者会显示在这里。',
    entrantsPurged: '参与者信息已随本活动的其他记录一并删除。',
  },
});

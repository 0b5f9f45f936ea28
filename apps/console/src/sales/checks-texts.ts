import type { CheckName } from '@floodgate/contracts/reasons';
import { textsOf } from '@floodgate/pages';

/** What each check says if it has found nothing. What it can find is in `reasons/checks-texts.ts`. */
const english: Record<CheckName, string> = {
  window: 'Dates are valid',
  quotas: 'Products are in stock',
  'distinct-skus': 'Each SKU is unique',
  prices: 'No price exceeds its original price',
  payments: 'Prices are within payment limits',
  'payment-providers': 'Payments are set up',
  limits: 'Purchase limits are set',
  features: 'All settings are supported',
  address: 'Delivery details are set',
  tax: 'Tax rates are checked',
  codes: 'No voucher codes are missing',
  audience: 'Buyers have access',
  inventory: 'Your inventory covers all units',
  broker: 'Order processing is ready',
  redis: 'Reservations are ready',
  alerts: 'Your platform team gets alerts',
  installation: 'The installation passed its last check',
  mail: 'Buyer emails are working',
  'bulk-mail': 'Reminders and raffle results can be sent in time',
  'login-time': 'Logins don’t depend on email',
  'winner-email-time': 'Winners get their emails in time',
  'payment-time': 'No known rate limit applies to payments',
  clocks: 'Server clocks are in sync',
  'loaded-stock': 'Stock is ready',
  arming: 'The sale opens automatically once approved',
};

const chinese: typeof english = {
  window: '活动时间有效',
  quotas: '有可售商品',
  'distinct-skus': '没有重复的 SKU',
  prices: '售价均不高于原价',
  payments: '所有价格均可支付',
  'payment-providers': '支付渠道已配置',
  limits: '限购已设置',
  features: '所有设置均受支持',
  address: '收件信息已设置',
  tax: '税率已检查',
  codes: '兑换码齐全',
  audience: '有买家可以购买',
  inventory: '实际库存充足',
  broker: '订单处理已就绪',
  redis: '预订功能已就绪',
  alerts: '平台团队可收到告警',
  installation: '最近一次部署检查已通过',
  mail: '买家可收到邮件',
  'bulk-mail': '开售提醒和抽签结果可按时发出',
  'login-time': '登录不依赖邮件',
  'winner-email-time': '抢购成功的买家可及时收到邮件',
  'payment-time': '支付没有已知的速率限制',
  clocks: '平台时钟一致',
  'loaded-stock': '开售库存已备好',
  arming: '审批通过后将自动开售',
};

export const useCheckTexts = textsOf({
  en: {
    passed: english,
    notReady: 'This sale cannot open yet.',
    visitors: 'Expected visitors',
    estimate: 'Estimate waiting times',
  },
  'zh-CN': { passed: chinese, notReady: '此活动暂时无法开售。', visitors: '预计访客数', estimate: '估算等待时间' },
});

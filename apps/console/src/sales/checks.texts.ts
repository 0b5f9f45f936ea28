import { formatCount } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';

/** What a check says if it passes, if it fails, and if it only warns. Without the third, a warning reads like the second. */
type Sentences = readonly [fine: string, bad: string, warned?: string];

/** By the name of the check. The platform may know more checks. */
const english: Readonly<Record<string, Sentences>> = {
  window: [
    'The dates are valid',
    'The closing time has passed. Choose new dates.',
    'Check the dates: they are in the past, or more than six months away.',
  ],
  quotas: ['There are units to sell', 'Add units to at least one product.'],
  'distinct-skus': ['Each SKU is unique', 'Some SKUs are used twice. Remove the duplicates.'],
  prices: ['No price is above its old price', 'Some prices are higher than their old price. Correct one of the two.'],
  payments: [
    'All prices can be paid',
    'No payment provider accepts these prices. Change them.',
    'Some payment providers do not accept these prices.',
  ],
  'payment-providers': [
    'Payments are set up',
    'A payment provider has not passed its test. Contact your platform team.',
  ],
  limits: ['Purchase limits are set', 'The purchase limits could not be applied. Copy the sale, and submit the copy.'],
  features: [
    'All settings are supported',
    'Entries have already closed. Choose new dates.',
    'Check this raffle. It can still open.',
  ],
  address: [
    'Delivery details are set',
    'This sale ships goods, but does not ask buyers for an address. Ask for one, unless your shop collects it.',
  ],
  tax: [
    'Tax rates are checked',
    'Check the VAT rates: one rate serves several countries, or a country’s rate matches no product. Set countries and their rates under Shipping.',
  ],
  codes: [
    'No voucher codes are missing',
    'Add the missing voucher codes.',
    'There are fewer codes than units. Add codes, or buyers who get none are refunded.',
  ],
  audience: ['Buyers have access', 'No one can buy yet. Invite accounts, or add invitation codes.'],
  inventory: ['Your inventory covers all units', 'This sale offers more units than you have in stock.'],
  broker: ['Order processing is ready', 'Order processing is not ready. Contact your platform team.'],
  redis: ['Reservations are ready', 'Reservations are not ready. Contact your platform team.'],
  alerts: ['Your platform team gets alerts', 'Your platform team does not get alerts. The sale can still open.'],
  mail: [
    'Buyers get emails',
    'Buyers may get no emails right now. The sale can still open. Contact your platform team.',
  ],
  'bulk-mail': [
    'Reminders and raffle results can be sent in time',
    'Not all reminders or raffle results can be sent in time. Ask your platform team for a higher email limit.',
  ],
  clocks: ['The platform’s clocks are in sync', 'The platform’s clocks are out of sync. Contact your platform team.'],
  'loaded-stock': [
    'Stock is prepared for the opening',
    'Stock is not prepared yet. If this lasts, contact your platform team.',
  ],
  arming: ['The sale opens automatically once approved', 'The sale cannot open until the other checks pass.'],
  pictures: ['All pictures can be shown', 'Buyers cannot see some pictures. Use links that start with https://'],
  'lost-data': ['No data is removed', 'This removes data.'],
};

const chinese: typeof english = {
  window: ['活动时间有效', '结束时间已过，请重新设置时间。', '请核对活动时间：时间已过，或在半年以后。'],
  quotas: ['有可售商品', '请至少为一种商品设置数量。'],
  'distinct-skus': ['没有重复的 SKU', '有重复的 SKU，请删除重复项。'],
  prices: ['售价均不高于原价', '有售价高于原价，请修改其中之一。'],
  payments: ['所有价格均可支付', '没有支付渠道支持这些价格，请修改。', '部分支付渠道不支持这些价格。'],
  'payment-providers': ['支付渠道已配置', '有支付渠道尚未通过测试，请联系平台团队。'],
  limits: ['限购已设置', '限购设置未能生效，请复制活动后重新提交。'],
  features: ['所有设置均受支持', '报名截止时间已过，请重新设置时间。', '请检查此抽签活动，但不影响开始。'],
  address: ['收件信息已设置', '此活动需要发货，但不向买家收集地址。请改为收集地址，除非您的商店会自行收集。'],
  tax: [
    '税率已检查',
    '请检查增值税率：同一税率用于多个国家或地区，或某个国家的税率没有对应的商品。请在“配送”中设置国家及其税率。',
  ],
  codes: ['兑换码齐全', '请添加缺少的兑换码。', '兑换码少于可售数量。请补充，否则未获得兑换码的买家将被退款。'],
  audience: ['有买家可以购买', '目前无人可以购买，请添加受邀账号或邀请码。'],
  inventory: ['实际库存充足', '可售数量超过了实际库存。'],
  broker: ['订单处理已就绪', '订单处理尚未就绪，请联系平台团队。'],
  redis: ['预订功能已就绪', '预订功能尚未就绪，请联系平台团队。'],
  alerts: ['平台团队可收到告警', '平台团队收不到告警，但不影响开售。'],
  mail: ['买家可收到邮件', '买家目前可能收不到邮件，但不影响开售。请联系平台团队。'],
  'bulk-mail': ['开售提醒和抽签结果可按时发出', '部分开售提醒或抽签结果无法按时发出，请联系平台团队提高邮件限额。'],
  clocks: ['平台时钟一致', '平台时钟不一致，请联系平台团队。'],
  'loaded-stock': ['开售库存已备好', '开售库存尚未备好。如持续出现，请联系平台团队。'],
  arming: ['审批通过后将自动开售', '其他检查通过后才能开售。'],
  pictures: ['图片均可显示', '有图片无法显示，请使用以 https:// 开头的链接。'],
  'lost-data': ['没有数据被删除', '此修改会删除数据。'],
};

export const useCheckTexts = textsOf({
  en: {
    checks: english,
    other: ['Another check passed', 'Another check needs attention. Contact your platform team.'] as Sentences,
    notChecked: 'This could not be checked right now. Try again in a moment.',
    notReady: 'This sale cannot open yet.',
    product: (sku: string, row: number) => `${sku} (row ${row})`,
    short: (sku: string, has: number, needs: number) => `${sku} (${formatCount(has)} of ${formatCount(needs)})`,
    comma: ', ',
  },
  'zh-CN': {
    checks: chinese,
    other: ['其他检查已通过', '另有一项检查需要处理，请联系平台团队。'],
    notChecked: '暂时无法检查，请稍后重试。',
    notReady: '此活动暂时无法开售。',
    product: (sku, row) => `${sku}（第 ${row} 行）`,
    short: (sku, has, needs) => `${sku}（现有 ${formatCount(has)}，需要 ${formatCount(needs)}）`,
    comma: '、',
  },
});

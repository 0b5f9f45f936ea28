import type { Language, Schemas } from '@floodgate/client';
import { textsOf } from '@floodgate/pages';

type Names = readonly [english: string, chinese: string];

/** In the sequence of the preview's list. */
const kinds = {
  paid: ['Order confirmation', '订单确认'],
  created: ['Order reserved', '订单已保留'],
  'payment-due': ['Payment reminder', '付款提醒'],
  extended: ['Deadline extended', '付款时间已延长'],
  'to-collect': ['Pickup code', '取货码'],
  'address-missing': ['Address needed', '请填写地址'],
  'address-saved': ['Address saved through a link', '已通过链接保存地址'],
  shipped: ['Parcel shipped', '已发货'],
  delivered: ['Parcel delivered', '已送达'],
  fulfilled: ['Vouchers ready', '券码已发放'],
  collected: ['Order picked up', '已取货'],
  'buyer-withdrew': ['Withdrawal received', '已收到撤销申请'],
  'part-refunded': ['Partial refund', '部分退款'],
  refunded: ['Full refund', '全额退款'],
  closed: ['Order cancelled', '订单已关闭'],
  replaced: ['Late payment accepted', '逾期付款已接受'],
  returned: ['Late payment refunded', '逾期付款已退回'],
  kept: ['Sale cancelled after handover', '交付后活动取消'],
  reminder: ['Reminder', '开售提醒'],
  'reminder-moved': ['Reminder: new time', '开售提醒：时间变更'],
  'reminder-called-off': ['Reminder: sale cancelled', '开售提醒：活动取消'],
  moved: ['Queue: new time', '排队通知：时间变更'],
  'called-off': ['Queue: sale cancelled', '排队通知：活动取消'],
  'queue-won': ['Queue: order placed', '排队通知：抢购成功'],
  'queue-price-changed': ['Queue: sale changed', '排队通知：活动变更'],
  'queue-waitlisted': ['Queue: item sold out', '排队通知：商品售罄，进入候补'],
  'queue-ended': ['Queue: sale ended', '排队通知：活动结束'],
  'queue-cancelled': ['Queue: entry cancelled', '排队通知：活动取消，排队结束'],
  'raffle-entered': ['Raffle entry confirmed', '报名确认'],
  'raffle-won': ['Raffle won', '中签通知'],
  'not-drawn': ['Raffle: not selected yet', '暂未中签'],
  'raffle-over': ['Raffle ended', '抽签结束'],
  'raffle-cancelled': ['Raffle cancelled', '抽签取消'],
  'login-code': ['Login code', '登录验证码'],
  'login-link': ['Login link', '登录链接'],
} as const satisfies Record<Schemas['MailKind'], Names>;

export const mailKinds = Object.keys(kinds) as Schemas['MailKind'][];

const problems = {
  'recipient-refused': ['This address does not exist or is invalid.', '该邮箱地址不存在或无效。'],
  'no-address': ['We don’t have an email address for this buyer.', '暂无该买家的邮箱地址。'],
  'mailbox-unavailable': ['The mailbox is unavailable and may be full.', '该邮箱暂时无法收信，可能已满。'],
  rejected: ['The mail server rejected this email.', '邮件服务器拒绝了这封邮件。'],
  outage: ['The mail server is not accepting emails.', '邮件服务器目前不接收邮件。'],
  ceiling: ['The bulk email limit has been reached.', '批量邮件暂时已达上限。'],
  error: ['This email couldn’t be generated.', '平台未能生成这封邮件。'],
  'earlier-mail': ['Waiting for an earlier email about this order.', '须先发出该订单更早的邮件。'],
  'too-late': ['It couldn’t be sent before the sale opened.', '未能在开售前发出。'],
  stopped: ['The buyer unsubscribed from this reminder.', '买家已取消该提醒。'],
  'no-server': [
    'No mail server is connected. Ask your platform team to set one up.',
    '尚未连接邮件服务器，请联系运维人员配置。',
  ],
} as const satisfies Record<string, Names>;

/** A newer platform may send words that this page does not know. */
const nameIn =
  (table: Readonly<Record<string, Names>>) =>
  (word: string, language: Language): string =>
    table[word]?.[language === 'en' ? 0 : 1] ?? word;

export const mailKindName = nameIn(kinds);
export const mailProblemText = nameIn(problems);

export const useMailTexts = textsOf({
  en: {
    title: 'Emails',
    hint: 'Preview the emails your buyers receive, using a sample order.',
    editShop: 'Edit logo, colour and terms',
    kind: 'Email',
    language: 'Language',
    sale: 'Products',
    sampleSale: 'Sample products',
    views: { light: 'Light', dark: 'Dark', text: 'Plain text' },
    from: 'From',
    replyTo: 'Reply to',
    subject: 'Subject',
    frame: 'Email preview',
    test: 'Send a test',
    to: 'Your email address',
    send: 'Send test email',
    sent: (to: string) => `Test sent to ${to}. If it doesn’t arrive, check your spam folder.`,
    notSent: 'The test was not sent.',
    aboutSales: 'Reminders and sale updates',
    states: { waiting: 'Waiting', sent: 'Sent', skipped: 'Not needed', failed: 'Failed' },
    goTo: 'Emails go to',
    none: 'No emails in the last 30 days.',
    noMail: 'This buyer doesn’t receive emails.',
    down: 'Emails are delayed. The mail server has been down since',
    again: 'Resend',
    repeatRequests: 'Resend this email?',
    againHint: 'The original email will be sent to the buyer’s current address.',
    queued: 'Email queued.',
    sentAgain: (times: number) => (times === 1 ? 'Resent once' : `Resent ${times} times`),
  },
  'zh-CN': {
    title: '邮件',
    hint: '买家收到的邮件，订单为示例。',
    editShop: '修改标志、颜色和条款',
    kind: '邮件类型',
    language: '语言',
    sale: '商品',
    sampleSale: '示例商品',
    views: { light: '浅色', dark: '深色', text: '纯文本' },
    from: '发件人',
    replyTo: '回复地址',
    subject: '主题',
    frame: '邮件预览',
    test: '发送测试',
    to: '您的邮箱地址',
    send: '发送测试邮件',
    sent: (to) => `测试邮件已发送至 ${to}。如未收到，请查看垃圾邮件。`,
    notSent: '测试邮件未能发出。',
    aboutSales: '开售提醒及其他活动邮件',
    states: { waiting: '等待发送', sent: '已发送', skipped: '无需发送', failed: '发送失败' },
    goTo: '收件地址：',
    none: '最近 30 天没有邮件。',
    noMail: '该买家不会收到邮件。',
    down: '邮件服务器故障，邮件正在等待。故障开始于',
    again: '重新发送',
    repeatRequests: '重新发送这封邮件？',
    againHint: '邮件内容不变，将发往买家当前的邮箱地址。',
    queued: '邮件将重新发送。',
    sentAgain: (times) => `已重发 ${times} 次`,
  },
});

import type { crowdReasons } from '@floodgate/contracts/reasons';
import { joined } from './checks-texts.js';
import type { Pair, ReasonTable } from './reason-table.js';

function duration(seconds: number): Pair {
  const minutes = Math.ceil(seconds / 60);
  if (seconds >= 120) return [`${minutes} minutes`, `${minutes} 分钟`];
  return [seconds === 1 ? '1 second' : `${seconds} seconds`, `${seconds} 秒`];
}

/** How long the expected crowd takes, and what helps. */
export const crowdTexts: ReasonTable<typeof crowdReasons> = {
  'login-time': ({ count, perSecond, seconds, isSlow, isAssumed }, f) =>
    joined(
      [
        `If all ${f.count(count)} visitors log in by email, sending their codes takes about ${duration(seconds)[0]} at ${perSecond} emails per second.`,
        `如果 ${f.count(count)} 位访客都用邮箱登录，按每秒 ${perSecond} 封计算，发送验证码约需 ${duration(seconds)[1]}。`,
      ],
      isAssumed && [
        'This is a typical rate; your platform team can enter your actual one.',
        '此速率为常见值，平台团队可填入实际速率。',
      ],
      isSlow && [
        'Announce the sale earlier so that buyers log in ahead of time, or ask your platform team for a higher email limit or for login with OpenID Connect.',
        '建议提早公布活动，让买家提前登录；或请平台团队提高邮件限额、启用 OpenID Connect 登录。',
      ],
    ),
  'winner-email-time': ({ count, seconds, isSlow }, f) =>
    joined(
      [
        `Emailing ${f.count(count)} winners takes about ${duration(seconds)[0]}.`,
        `向 ${f.count(count)} 位抢购成功的买家发送邮件约需 ${duration(seconds)[1]}。`,
      ],
      isSlow && [
        'Allow more time to pay, or ask your platform team for a higher email limit.',
        '建议延长付款时间，或请平台团队提高邮件限额。',
      ],
    ),
  'payment-time': ({ count, seconds, isSlow }, f) =>
    joined(
      [
        `If ${f.count(count)} winners pay at once, the last one waits up to ${duration(seconds)[0]} for the payment page.`,
        `如果 ${f.count(count)} 位买家同时付款，最后一位最多需等待 ${duration(seconds)[1]}才能进入支付页面。`,
      ],
      isSlow && [
        'Ask your payment provider for a higher rate limit, add a second provider, or release the units in waves.',
        '建议请支付渠道提高调用限额、增加支付渠道，或分批放出库存。',
      ],
    ),
};

import { textsOf } from '@floodgate/pages';

export const useHealthTexts = textsOf({
  en: {
    effects: {
      join: { down: 'Buyers can’t join', degraded: 'Some buyers can’t join' },
      order: { down: 'Winners aren’t getting their orders', degraded: 'Orders are delayed' },
      pay: { down: 'Buyers can’t pay', degraded: 'Some buyers can’t pay' },
      email: { down: 'Emails aren’t being sent', degraded: 'Emails are delayed' },
    },
    /** For a verdict that names no effect on buyers. */
    states: {
      ok: 'Everything is working',
      recovering: 'Recovering: catching up on a backlog',
      unknown: 'We can’t tell if everything is working',
      degraded: 'The platform needs attention',
      down: 'The platform needs attention',
    },
    open: 'View pipeline',
    runbook: 'Runbook',
    error: 'Most common error',
  },
  'zh-CN': {
    effects: {
      join: { down: '买家无法参与', degraded: '部分买家无法参与' },
      order: { down: '抢到的买家拿不到订单', degraded: '订单生成延迟' },
      pay: { down: '买家无法付款', degraded: '部分买家无法付款' },
      email: { down: '邮件无法发送', degraded: '邮件发送延迟' },
    },
    states: {
      ok: '一切正常',
      recovering: '正在恢复：积压处理中',
      unknown: '暂时无法确认平台是否正常',
      degraded: '平台出现异常',
      down: '平台出现异常',
    },
    open: '查看链路',
    runbook: '处置手册',
    error: '最常见的错误',
  },
});

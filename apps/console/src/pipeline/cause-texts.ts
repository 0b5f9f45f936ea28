import { formatCount, type Schemas } from '@floodgate/client';
import type { HealthCauseCode } from '@floodgate/contracts';

type Sentence = (subject: string, count: string) => string;

const steps: Partial<Record<string, string>> = {
  join: '买家参与',
  order: '买家下单',
  pay: '买家付款',
  email: '邮件发送',
  login: '员工登录',
};

const chinese: Record<HealthCauseCode, Sentence> = {
  'broker-down': (services) => (services ? `${services} 无法连接 RabbitMQ。` : 'RabbitMQ 不可用。'),
  'broker-memory-alarm': () => 'RabbitMQ 内存不足，已阻塞消息发布。',
  'broker-disk-alarm': () => 'RabbitMQ 磁盘空间不足，已阻塞消息发布。',
  'postgres-down': (services) => (services ? `${services} 无法连接 Postgres。` : 'Postgres 不可用。'),
  'postgres-out-of-connections': () => 'Postgres 连接数已用尽。',
  'postgres-rejects-writes': () => 'Postgres 拒绝写入。',
  'table-locked': (table) => `Postgres 的 ${table} 表被其他会话锁住。`,
  'redis-down': () => 'Redis 不可用。',
  'redis-full': () => 'Redis 内存已满（maxmemory）。',
  'redis-read-only': () => 'Redis 拒绝写入。',
  'service-down': (service) => `${service} 服务没有响应。`,
  'consumer-frozen': (service, count) => `${service} 服务有 ${count} 个实例卡死。`,
  'provider-down': (provider) => `支付渠道 ${provider} 不可用。`,
  'provider-failing': (provider) => `支付渠道 ${provider} 发起支付失败。`,
  'webhooks-missing': (provider) => `未收到支付渠道 ${provider} 的回调，付款确认会延迟。`,
  'email-server-down': (stream) => `${stream === 'bulk' ? '群发' : ''}邮件服务器不接收邮件。`,
  'switched-off': (name) => `开关 ${name} 已被运营关闭。`,
  'dead-letters': (queue, count) => `队列 ${queue} 有 ${count} 条死信待处理。`,
  'messages-failing': (queue) => `队列 ${queue} 的消息持续处理失败。`,
  'consumer-stuck': (queue) => `队列 ${queue} 有消息积压，但没有被消费。`,
  'outbox-stuck': (service) => `${service} 服务的本地消息表发不出消息。`,
  'sale-not-armed': () => '活动已过开始时间，但库存尚未加载，原因见该活动的检查项。',
  'stock-not-loaded': () => 'Redis 中缺少进行中活动的库存。',
  'orders-stalled': () => '订单没有生成，原因不明。',
  'emails-stalled': () => '邮件积压，且没有发出。',
  unexplained: (step) => `${steps[step] ?? step}出现失败，原因不明。`,
};

/** Undefined for a cause from a later release. */
export function chineseCauseOf({ code, subject, count }: Schemas['HealthCause']): string | undefined {
  const known: Partial<Record<string, Sentence>> = chinese;
  return known[code]?.(subject ?? '', count === null ? '?' : formatCount(count));
}

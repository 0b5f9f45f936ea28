import type { ReleaseReason } from '../sales/sale-state.js';
import type { Always, Schema } from './schema.js';

/** An order that waits between the steps of its saga. `paymentId` can also be the late payment that waits for units. */
export interface StuckSagaView extends Schema<'StuckSaga'> {
  /**
   * `closing`: the provider has not closed the payment. `refunding`: the refund is not complete. `reacquiring`: a late payment waits for
   * units. `parked`: the order's message is a dead letter.
   */
  kind: Schema<'StuckSaga'>['kind'];
  reason: ReleaseReason | null;
}

export interface DeadLetterView extends Always<'DeadLetter'> {
  queue: string;
  message: string;
  attempts: number;
  /** `retrying`: the message is not a dead letter yet, and waits for its next attempt. */
  state: 'waiting' | 'replayed' | 'discarded' | 'retrying';
  reservationIds: string[];
  occurredAt: string;
  body: unknown;
}

/** Waiting dead letters of one queue with the same cause. */
export type DeadLetterGroupView = Schema<'DeadLetterGroup'>;
export type DeadLetterRunView = Schema<'DeadLetterRun'>;
/** The progress of a withdrawn sale: numbers of orders that are open, being refunded, and closed. */
export type SaleWithdrawalView = Schema<'Withdrawal'>;
/** `until` is null for a block that lasts until an operator lifts it. */
export type BlockView = Schema<'BlockedAccount'>;
export type AuditLogEntryView = Always<
  'AuditLogEntry',
  Exclude<keyof Schema<'AuditLogEntry'>, 'subjectTitle' | 'keyName' | 'isStaff'>
>;

/** A switch with its bounds. `changedAt` and `changedBy` are null while it has its default. */
export interface SwitchView extends Schema<'Switch'> {
  value: boolean | number;
  default: boolean | number;
  type: 'boolean' | 'integer';
  min?: number;
  max?: number;
  meaning: string;
  changedAt: string | null;
  changedBy: string | null;
}

export const channelKinds = ['wecom', 'feishu', 'dingtalk', 'slack', 'webhook', 'mail'] as const;
export const channelTopics = ['alerts', 'digests'] as const;

/** A channel of the team. Its URL and secret are never returned: `leadsTo` is the host, or the domain of a mailbox. */
export type ChannelView = Schema<'Channel'>;

/**
 * Whether an alert would reach the team now. `no-channel`: no channel gets alerts. `channels-fail`: each of them has refused its last
 * message. `no-watchdog`: Alertmanager has never sent an alert, or has stopped.
 */
export type AlertDelivery = 'works' | 'no-channel' | 'channels-fail' | 'no-watchdog';

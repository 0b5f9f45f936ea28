import type { AlertDelivery, PlainReason } from '@floodgate/contracts';
import { passedRow, type Row } from './check-rows.js';

const warnings: Record<Exclude<AlertDelivery, 'works'>, PlainReason> = {
  'no-channel': 'alerts-have-no-channel',
  'channels-fail': 'alert-channels-fail',
  'no-watchdog': 'alertmanager-silent',
};

/**
 * Whether the team would hear of an error during the sale. It is only a warning, because a broken chat must not prevent an opening.
 * @param delivery null if the notification service does not answer
 */
export function alertsRow(delivery: AlertDelivery | null): Row {
  if (delivery === 'works') return passedRow('alerts', 'Alerts are delivered to a team channel.');
  return passedRow('alerts', null, delivery ? warnings[delivery] : 'alerts-unchecked');
}

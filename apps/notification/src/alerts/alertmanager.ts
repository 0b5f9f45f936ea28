import { z } from 'zod';
import type { TeamUpdate } from '../team/team-message.store.js';
import type { Runbooks } from './runbooks.js';

/** The fields that we use of an Alertmanager webhook (prometheus.io/docs/alerting/latest/configuration/#webhook_config). */
export const notificationSchema = z.object({
  version: z.literal('4'),
  externalURL: z.string().max(500).optional(),
  alerts: z
    .array(
      z.object({
        status: z.enum(['firing', 'resolved']),
        labels: z.record(z.string(), z.string()),
        annotations: z.record(z.string(), z.string()).default({}),
        startsAt: z.iso.datetime({ offset: true }),
        endsAt: z.iso.datetime({ offset: true }).optional(),
        fingerprint: z.string().regex(/^[0-9a-f]{1,32}$/),
      }),
    )
    .max(1_000),
});
type Notification = z.infer<typeof notificationSchema>;
export type Alert = Notification['alerts'][number];

/** An alert that always fires. While it arrives, Prometheus's alert rules, Alertmanager and the connection from Alertmanager work. */
export const watchdogName = 'Watchdog';

/** Labels that are left out of the message, because its text has them already or they do not help the team. */
const known = new Set(['alertname', 'severity', 'role', 'runbook', 'job', 'instance', 'prometheus']);

/**
 * Turns an alert into a message for the team. The team gets one message when an alert starts and one when it is resolved, even if
 * Alertmanager repeats the alert, or two Alertmanagers send it.
 */
export function updateOf(
  { fingerprint, status, startsAt, labels, annotations }: Alert,
  externalUrl: string | undefined,
  runbooks: Runbooks,
): TeamUpdate {
  const details = Object.entries(labels)
    .filter(([name]) => !known.has(name))
    .map(([name, value]) => `${name}=${value}`)
    .sort();
  const began = new Date(startsAt).toISOString();
  return {
    occasion: `alert:${fingerprint}:${status}:${began}`,
    title: `${status === 'firing' ? `FIRING ${labels['severity'] ?? ''}`.trim() : 'resolved'}: ${labels['alertname'] ?? 'an alert'}`,
    lines: [
      ...(annotations['summary'] === undefined ? [] : [annotations['summary']]),
      ...(details.length === 0 ? [] : [details.join(' ')]),
      `since ${began}`,
      ...(annotations['runbook'] === undefined || status === 'resolved'
        ? []
        : [runbooks.lineFor(annotations['runbook'])]),
    ],
    link: status === 'firing' && externalUrl !== undefined && canBeOpened(externalUrl) ? externalUrl : null,
  };
}

/** Without `--web.external-url`, Alertmanager names its own host. In Docker, that is the id of its container. */
const canBeOpened = (url: string): boolean => /^https?:\/\/(?![0-9a-f]{12}:)[!-~]+$/.test(url);

import { core, coreSections } from './core.js';

/** A pattern for the paths of each section after the core. If several match, the last one has the operation. */
const pathsBySection: Readonly<Record<string, RegExp>> = {
  'Browsing sales': /^\/v1\/(time|sales|activities|prices)/,
  'The queue': /^\/v1\/sales\/.*\/(queue-entry|audience|challenge|line|explain)$|\/queue-entries$/,
  'Orders and payments': /^\/v1\/(orders|payments)|^\/v1\/sales\/.*\/payment-providers$/,
  Reservations: /^\/v1\/reservations|^\/v1\/sales\/.*\/(entry-token|(unpaid-)?reservations)$/,
  Reminders: /\/reminder/,
  Accounts: /^\/v1\/(login|me(?!\/queue)|dev)/,
  Sales: /^\/v1\/admin\/(sales|products|shop(?!-orders)|pictures)/,
  Activities: /^\/v1\/admin\/activities/,
  Raffles: /\/raffle\b/,
  'Stock and audiences': /^\/v1\/admin\/(inventory|.*\/(stock|audience))/,
  Resellers: /\/(exclusions|entrant)/,
  'Running a sale':
    /^\/v1\/admin\/(live|lines|rehearsals|sales\/.*\/(rehearsal|pause|resume|pull|restore|close|withdraw))/,
  'Orders for staff': /^\/v1\/admin\/(order|household|parcels|refunds|sales\/.*\/(orders|sold-items))/,
  'Voucher codes': /\/(codes|code-pool)\b|\/code-shortages$/,
  'Events, webhooks and keys': /^\/v1\/admin\/(events|webhooks|keys)/,
  'Sales partners': /\/partners/,
  'Staff and their logins': /^\/v1\/(admin|login)\/staff/,
  'Self-publishing': /^\/v1\/admin\/(self-publishers|approvers)/,
  'Block list and personal data': /^\/v1\/admin\/(block-list|persons)/,
  'Emails to buyers': /^\/v1\/admin\/(mail-preview|test-mails|.*\/mails)/,
  'Audits and reports':
    /^\/v1\/admin\/(audit-log|settlements|sale-totals|lapsing-wins|sales\/.*\/(audit|reconciliation|export|purge|report|result))/,
  'RabbitMQ queues and dead letters': /^\/v1\/admin\/(queues|dead-letter|sagas)/,
  'Installation checks': /^\/v1\/(admin\/(doctor|health)|probes)/,
  'Settings and health': /^\/v1\/admin\/(switches|channels|payment-providers)|^\/(livez|readyz)/,
};

/** The sections of the API reference in order, both at /docs and in docs/reference/api.md. */
export const sections: readonly string[] = [...coreSections, ...Object.keys(pathsBySection)];

/** @throws Error if no section covers the path */
export function sectionOf({ operationId, path }: { operationId: string; path: string }): string {
  const title = core.get(operationId) ?? sections.findLast((one) => pathsBySection[one]?.test(path));
  if (title === undefined) throw new Error(`add ${path} to apps/gateway/src/openapi/reference/sections.ts`);
  return title;
}

export const anchorOf = (title: string): string => title.toLowerCase().replaceAll(/[,:]/g, '').replaceAll(' ', '-');

/** All reminders of a sale should have left this long before its opening. The rest is a reserve for a slow mail server. */
export const leadMs = 15 * 60_000;
/** No reminder leaves earlier, however long the list is. */
export const leadMaxMs = 24 * 3_600_000;
/** After this many emails of a list the next ones are planned, so that a long list does not hold up a more urgent one. */
export const mailsPerPlan = 500;
/** If the opening is further away than this, a correction does not replace the reminder. */
const remindsAgainMs = 3 * 3_600_000;

/** The reminders that one sale owes. */
export interface ReminderList {
  saleId: string;
  /** Negative after the opening. */
  opensInMs: number;
  /** Once all of them are due, only `mailsPerPlan` are counted. */
  waiting: number;
  /** Whether a buyer's last mail is no longer true. */
  needsCorrection: boolean;
}

/**
 * How many reminders of each sale must leave now, so that the others can leave in time at the given rate. Sales share the rate, and the
 * earliest opening goes first. The result depends only on what still waits, so all instances keep the rate together.
 */
export function dueReminders(lists: readonly ReminderList[], perSecond: number): Map<string, number> {
  const byOpening = lists.toSorted((a, b) => a.opensInMs - b.opensInMs);
  let waiting = 0;
  let behind = 0;
  for (const list of byOpening) {
    waiting += list.waiting;
    const room = Math.floor((Math.max(0, list.opensInMs - leadMs) / 1_000) * perSecond);
    behind = Math.max(behind, waiting - room);
  }
  const due = new Map<string, number>();
  for (const list of byOpening) {
    const count = Math.min(behind, list.waiting);
    if (count > 0) due.set(list.saleId, count);
    behind -= count;
  }
  return due;
}

/** The state of a reminder once its buyer has been told. */
export function stateAfter(
  kind: 'reminder' | 'moved' | 'called-off',
  opensInMs: number,
): 'waiting' | 'sent' | 'called-off' {
  if (kind === 'called-off') return kind;
  return kind === 'moved' && opensInMs > remindsAgainMs ? 'waiting' : 'sent';
}

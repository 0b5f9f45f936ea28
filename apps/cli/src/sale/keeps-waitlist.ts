import { setTimeout as pause } from 'node:timers/promises';
import type { Call } from '../command/command.js';

const pollMs = 500;
const pollsMax = 20;

/** Whether a closed sale's waitlist is still running. @param ends whether to end it first, and wait until that has taken effect */
export async function keepsWaitlist(
  gateway: Call<readonly [], object>['gateway'],
  id: string,
  ends = false,
): Promise<boolean> {
  const path = { id };
  if (!(await gateway.call('getAdminSale', { path })).waitlistUntil) return false;
  if (!ends) return true;
  await gateway.call('closeSale', { path });
  for (let polls = 0; polls < pollsMax; polls++) {
    if (!(await gateway.call('getSaleDemand', { path })).waitlistUntil) return false;
    await pause(pollMs);
  }
  return true;
}

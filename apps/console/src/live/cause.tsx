import type { JSX } from 'preact';
import { Technical } from '../parts/technical.js';
import type { LiveSale } from './live-sale.js';

/** Where an operator must look, by the reason why a sale stands still. */
const causes: Partial<Record<string, string>> = {
  'switched-off': 'The switch reservations.enabled is off.',
  'not-armed': 'The sale is not armed: its stock is not in Redis.',
  'no-news': 'The service seckill has sent nothing for three seconds.',
  redis: 'Redis is down, or has lost data.',
  postgres: 'Reservations wait for Postgres.',
};

/** The technical cause of a stalled sale, which its sentence leaves out. */
export function Cause({ sale: { condition } }: { sale: LiveSale }): JSX.Element | null {
  const cause = condition.is === 'still' ? causes[condition.why ?? ''] : undefined;
  return cause ? <Technical text={cause} /> : null;
}

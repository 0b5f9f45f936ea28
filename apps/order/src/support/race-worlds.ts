import { orderEvents, type EarlyOutcome, type OrderEvent } from '../payment/race/payment-race.js';
import { sandboxWorld, WalletWorld, type RaceWorld } from './race-world.js';

const allEvents = [...orderEvents];
/**
 * `events`: what the provider's webhooks can report. `unheard`: results that none of its webhooks can have. `neutral`: a webhook that
 * changes nothing, and its outcome.
 */
export const worlds = [
  {
    name: 'sandbox',
    currency: 'GBP',
    start: sandboxWorld,
    events: allEvents,
    unheard: [],
    neutral: ['expired', 'keep'],
  },
  {
    name: 'alipay',
    currency: 'CNY',
    start: () => WalletWorld.start('alipay'),
    events: allEvents.filter((event) => event !== 'authorised' && event !== 'declined'),
    unheard: ['refund-failed', 'malformed'],
    neutral: ['expired', 'keep'],
  },
  {
    name: 'wechat-pay',
    currency: 'CNY',
    start: () => WalletWorld.start('wechat-pay'),
    events: ['captured', 'refunded', 'extra-refunded'],
    unheard: ['refund-failed', 'malformed', 'old-news'],
    neutral: ['dreamt', 'unknown-type'],
  },
] as const satisfies readonly {
  name: string;
  currency: string;
  start: () => Promise<RaceWorld>;
  events: readonly OrderEvent[];
  unheard: readonly EarlyOutcome[];
  neutral: readonly [string, string];
}[];

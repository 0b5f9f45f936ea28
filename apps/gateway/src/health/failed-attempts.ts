import type { HealthStep, TallyReading } from '@floodgate/contracts';
import { holdUpsOf, type Findings, type Observation, type Symptom } from './fault.js';
import { most, sum, type Readings } from './readings.js';

/** An alarm needs more buyers than a few hostile accounts can muster. It ends at a lower bar, so that it doesn't flap around either. */
const bars = { raise: { buyers: 6, share: 0.1 }, sustain: { buyers: 4, share: 0.05 } };
const downFromShare = 0.9;
/** The failures of a restart or a busy moment are known to be over after `seconds`. */
const usually = { share: 0, seconds: 15 };
/** A poll can overtake a webhook that is merely slow. It comes half a minute after the checkout, so there is no need to wait again. */
const forPolls = { share: 1 / 3, seconds: 0 };
/** Buyers often return before their webhook, so this only tells if next to none arrives. */
const forReturns = { ...usually, share: downFromShare };

const ofOrders = [...holdUpsOf('order'), 'sale-not-armed'];
const ofProviders = ['provider-down', 'provider-failing'];
const requestSteps = {
  tokens: { step: 'join', explainedBy: [...ofOrders, 'switched-off entry-tokens.enabled', 'stock-not-loaded'] },
  join: { step: 'join', explainedBy: [...ofOrders, 'switched-off entry-tokens.enabled'] },
  order: { step: 'order', explainedBy: [...ofOrders, 'switched-off reservations.enabled', 'stock-not-loaded'] },
  pay: { step: 'pay', explainedBy: [...holdUpsOf('order'), 'switched-off payments.enabled', ...ofProviders] },
} satisfies Record<keyof Readings['gateway']['requests'], { step: HealthStep; explainedBy: string[] }>;

/** The share of buyers' requests, checkouts, confirmations and emails that fail through our fault. */
export function failedAttempts(readings: Readings): Findings {
  const names = new Set(readings.order.responses.flatMap(({ providers }) => providers.map(({ name }) => name)));
  const providers = [...names].map((name) => ofProvider(readings, name));
  return {
    symptoms: [...failedRequests(readings), ...failedEmails(readings), ...providers.flatMap((one) => one.symptoms)],
    faults: providers.flatMap(({ faults }) => faults),
  };
}

const failedRequests = ({ gateway }: Readings): Symptom[] =>
  Object.entries(requestSteps).flatMap(([name, row]) => {
    const failing = failingOf([gateway.requests[name as keyof typeof requestSteps]]);
    return failing ? { ...failing, ...row, source: `${name} requests` } : [];
  });

export function failedEmails({ notification }: Readings): Symptom[] {
  const failing = failingOf(notification.responses.map(({ attempts }) => attempts));
  const explainedBy = [...holdUpsOf('notification'), 'email-server-down'];
  return failing ? [{ ...failing, step: 'email', source: 'attempts', explainedBy }] : [];
}

function ofProvider(readings: Readings, subject: string): Findings {
  const { symptoms, faults }: Findings = { symptoms: [], faults: [] };
  const fault = { stage: 'provider', subject } as const;
  const checkouts = failingOf(talliesOf(readings, subject, 'checkouts'));
  if (checkouts) {
    const hasOthers = readings.order.responses.some(({ providers }) => providers.length > 1);
    const state = hasOthers ? 'degraded' : checkouts.state;
    symptoms.push({ ...checkouts, state, step: 'pay', source: `${subject} checkouts`, explainedBy: ofProviders });
    faults.push({ ...checkouts, ...fault, state, code: 'provider-failing', explainedBy: [`provider-down ${subject}`] });
  }
  // Buyers who return from the provider are confirmed without a webhook, so only those whom the poller finds have had to wait.
  const polls = failingOf(talliesOf(readings, subject, 'polls'), forPolls);
  const unreported = polls ?? failingOf(talliesOf(readings, subject, 'returns'), forReturns);
  const late = { state: 'degraded', explainedBy: [...holdUpsOf('order'), ...ofProviders] } as const;
  if (unreported) faults.push({ ...unreported, ...fault, ...late, code: 'webhooks-missing', error: null });
  if (polls) {
    const explainedBy = [...late.explainedBy, 'webhooks-missing'];
    symptoms.push({ ...polls, ...late, step: 'pay', source: `${subject} webhooks`, explainedBy });
  }
  return { symptoms, faults };
}

const talliesOf = ({ order }: Readings, provider: string, what: 'checkouts' | 'polls' | 'returns'): TallyReading[] =>
  order.responses.flatMap(({ providers }) => providers.find(({ name }) => name === provider)?.outcomes[what] ?? []);

/** Whether checkouts keep opening at a provider in between its failures. */
export function isPartlyWorking(readings: Readings, provider: string): boolean {
  const tallies = talliesOf(readings, provider, 'checkouts').filter(({ failures }) => failures);
  return sum(tallies.map(({ served }) => served)) >= bars.sustain.buyers && shareOf(tallies) < downFromShare;
}

/** Combines the tallies of a service's instances. Null unless enough buyers are failing. */
function failingOf(tallies: readonly TallyReading[], least = usually): Observation | null {
  const all = tallies.flatMap(({ failures }) => failures ?? []).toSorted((a, b) => b.count - a.count);
  const buyers = new Set(all.flatMap((one) => one.buyers)).size;
  const share = shareOf(tallies);
  const reaches = (bar: typeof bars.raise): boolean =>
    buyers >= bar.buyers && share >= Math.max(bar.share, least.share);
  if (!reaches(bars.sustain)) return null;
  const seconds = most(all.map((one) => one.seconds));
  return {
    state: share >= downFromShare ? 'down' : 'degraded',
    error: all[0]!.error,
    saleIds: all.every(({ saleIds }) => saleIds[0]) ? [...new Set(all.flatMap(({ saleIds }) => saleIds))] : undefined,
    seconds,
    secondsAgo: Math.min(...all.map(({ secondsAgo }) => secondsAgo)),
    isFaint: seconds < least.seconds || !reaches(bars.raise),
  };
}

function shareOf(tallies: readonly TallyReading[]): number {
  const failed = sum(tallies.map(({ failures }) => failures?.count ?? 0));
  return failed && failed / (failed + sum(tallies.map(({ served }) => served)));
}

import { withParams, type Catalogue } from '../entry.js';

/** How long `count` people take at a provider's rate. `isSlow`: the row is a warning, and says what helps. */
const sample = { count: 40_000, perSecond: 14, seconds: 2_858, isSlow: true };
/** `isAssumed`: the email provider's rate is unknown. */
const emailSample = { ...sample, isAssumed: false };

const durationText = (seconds: number): string =>
  seconds < 120 ? `${seconds} s` : `${Math.ceil(seconds / 60)} minutes`;

const emailTimeText = ({ seconds, perSecond, isAssumed }: typeof emailSample): string =>
  `about ${durationText(seconds)} at ${perSecond} emails per second${isAssumed ? ' (assumed, because MAILS_PER_SECOND is not set)' : ''}.`;

/** The preflight's estimates for an expected crowd. */
export const crowdReasons = {
  'login-time': withParams(
    emailSample,
    (time) =>
      `If all ${time.count} visitors log in by email, their codes take ${emailTimeText(time)}` +
      (time.isSlow
        ? ' Announce the sale earlier so that buyers log in ahead of time, ask the email provider for a higher quota, or offer login with OpenID Connect.'
        : ''),
  ),
  'winner-email-time': withParams(
    emailSample,
    (time) =>
      `Emailing ${time.count} winners takes ${emailTimeText(time)}` +
      (time.isSlow ? ' Allow more time to pay, or ask the email provider for a higher quota.' : ''),
  ),
  'payment-time': withParams(
    { count: 2_000, perSecond: 22.5, seconds: 89, isSlow: true, provider: 'stripe' },
    ({ count, perSecond, seconds, isSlow, provider }) =>
      `If ${count} winners pay with ${provider} at once, the last one waits about ${durationText(seconds)} at ${perSecond} payments per second.` +
      (isSlow
        ? ' Ask the provider for a higher rate limit, add a second provider, or release the units in waves.'
        : ''),
  ),
} satisfies Catalogue;

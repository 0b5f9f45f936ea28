import { setTimeout as sleep } from 'node:timers/promises';
import { backOffDelay, createLogger, errorText } from '@floodgate/platform';
import { DeliveryError, type MailProblem } from '../channels/delivery-error.js';
import { countMail } from '../channels/mail-metrics.js';
import type { Mail, Mailer } from '../channels/mailer.js';
import type { OutageStore } from '../channels/smtp/outage.store.js';
import type { ComposedMail } from '../compose/mail-composer.js';

interface LoginMail extends Pick<Mail, 'to' | 'priority' | 'until'> {
  /** Runs before each attempt. */
  write: () => Promise<ComposedMail>;
}

const log = createLogger('login');
/** After this many failures of its own, the buyer has asked for a new mail. Failures in an outage do not count. */
const failuresMax = 4;
const firstWaitMs = 2_000;
const waitMaxMs = 10_000;

/**
 * Sends a mail that waits only in memory, and never rejects. It outlasts an outage until `mail.until` is aborted. New logins are refused
 * meanwhile, so this mail may be the only one that can show that the server is back.
 */
export async function sendLoginMail(mail: LoginMail, mailer: Mailer, outages: OutageStore): Promise<void> {
  // Without Postgres, the mail server is simply tried.
  const isPaused = async (): Promise<boolean> => (await outages.admit('transactional').catch(() => null)) === 'closed';
  let failures = 0;
  for (let round = 1; failures < failuresMax && !mail.until.aborted; round++) {
    if (round === 1 || !(await isPaused())) {
      const outcome = await attempt(mail, mailer);
      countMail('login', outcome);
      if (outcome === 'sent' || outcome === 'recipient-refused') return;
      if (outcome !== 'outage') failures++;
    }
    await sleep(backOffDelay(round, firstWaitMs, waitMaxMs), undefined, { ref: false });
  }
  countMail('login', 'given-up');
}

async function attempt({ write, ...envelope }: LoginMail, mailer: Mailer): Promise<'sent' | MailProblem> {
  try {
    await mailer.send({ ...(await write()), ...envelope });
    return 'sent';
  } catch (error) {
    log.warn(`a login mail was not sent: ${errorText(error)}`);
    return error instanceof DeliveryError ? error.problem : 'error';
  }
}

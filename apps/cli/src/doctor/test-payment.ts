import { findingsOf, moneyText, type Finding, type View } from '@floodgate/contracts';
import { requestOf } from '@floodgate/contracts/api';
import { renderANSI } from 'uqr';
import { pause } from '../command/pause.js';
import { Failure } from '../failure.js';
import type { Gateway } from '../gateway/gateway.client.js';
import { plainText } from '../output/plain-text.js';

type Started = View.Schema<'StartedTestPayment'>;
type Payment = View.Schema<'TestPayment'>;

interface Options {
  provider: string;
  currency: string | undefined;
  /** For notice and refund, from the moment in which the money is there. */
  waitMs: number;
  json: boolean;
  print: (text: string) => void;
}

const { ok, failed } = findingsOf('test-payment');
const pollEveryMs = 1_000;
/** The platform ends an unpaid payment sooner. This limit counts only while it does not answer. */
const timeToPayMaxMs = 900_000;

/** Opens the smallest payment, lets the operator pay it, and waits for the notice and the refund. */
export async function tryPayment(gateway: Gateway, options: Options, stop: AbortSignal): Promise<Finding> {
  const { provider, currency } = options;
  let started: Started;
  try {
    started = await gateway.call('startTestPayment', { body: { provider, currency } });
  } catch (error) {
    if (!(error instanceof Failure) || error.ending === 'interrupted') throw error;
    const advice =
      "Fix any problems reported by the `payments` check. If the amount is too small, set --currency to your account's currency.";
    return failed(`Could not start a payment with ${provider} (${error.message}).`, advice);
  }
  options.print(options.json ? `${JSON.stringify({ payment: started })}\n` : invitation(provider, started));
  return findingOf(provider, started, await follow(gateway, started.id, options.waitMs, stop));
}

function invitation(provider: string, { amount, way }: Started): string {
  const how = way.text === undefined ? plainText(way.url ?? '') : `${renderANSI(way.text)}\n${plainText(way.text)}`;
  const where = way.text === undefined ? 'Open this link' : 'Scan this code';
  return `${where} and pay ${moneyText(amount)} with ${provider} within 10 minutes. You will be refunded immediately.\n${how}\n\n`;
}

async function follow(gateway: Gateway, id: string, waitMs: number, stop: AbortSignal): Promise<Payment> {
  const stopped = `stopped. If you already paid, payment ${id} will be refunded when its webhook arrives: confirm this with the provider`;
  let payment: Payment = { state: 'open', hasNotice: false, error: null };
  let untilMs = performance.now() + timeToPayMaxMs;
  for (;;) {
    const before = payment;
    payment = await gateway.call('settleTestPayment', { path: { id } }).catch((error: unknown) => {
      if (!(error instanceof Failure)) throw error;
      if (error.ending === 'interrupted') throw new Failure('interrupted', stopped);
      return { ...before, error: error.message };
    });
    if (before.state === 'open' && payment.state !== 'open') untilMs = performance.now() + waitMs;
    const isOver = payment.state === 'unpaid' || (payment.state === 'refunded' && payment.hasNotice);
    if (isOver || performance.now() >= untilMs) return payment;
    await pause(pollEveryMs, stop, stopped);
  }
}

function findingOf(provider: string, { id, amount }: Started, { state, hasNotice, error }: Payment): Finding {
  const what = `Payment ${id} (${moneyText(amount)}, ${provider})`;
  const why = error === null ? '' : ` (${error})`;
  if (state === 'open' || state === 'unpaid')
    return failed(
      `${what} was not completed${why}.`,
      "Run the command again and pay within 10 minutes. If you did pay, refund it in the provider's dashboard.",
    );
  if (state === 'paid')
    return failed(
      `${what} succeeded but has not been refunded${why}.`,
      "Check the provider's dashboard and issue the refund there if it is missing. The key needs refund permission, and the account needs sufficient funds.",
    );
  return hasNotice
    ? ok(`${what} succeeded, its signed webhook arrived, and it was refunded.`)
    : failed(
        `${what} succeeded and was refunded, but no valid webhook arrived.`,
        `Check that the provider can reach ${requestOf('receivePaymentCallback', { path: { provider } }).url} and uses the same signing secret as the order service. See docs/runbooks/payment-provider.md#webhooks-are-missing-or-rejected.`,
      );
}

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
      "Correct what the check `payments` names. If the amount is too small, give your account's --currency.";
    return failed(`No payment was opened at ${provider} (${error.message}).`, advice);
  }
  options.print(options.json ? `${JSON.stringify({ payment: started })}\n` : invitation(provider, started));
  return findingOf(provider, started, await follow(gateway, started.id, options.waitMs, stop));
}

function invitation(provider: string, { amount, way }: Started): string {
  const how = way.text === undefined ? plainText(way.url ?? '') : `${renderANSI(way.text)}\n${plainText(way.text)}`;
  const where = way.text === undefined ? 'Open this address' : 'Scan this code';
  return `${where}, and pay ${moneyText(amount)} with ${provider} within 10 minutes. The money is refunded at once.\n${how}\n\n`;
}

async function follow(gateway: Gateway, id: string, waitMs: number, stop: AbortSignal): Promise<Payment> {
  const stopped = `stopped. If you have paid, the provider's notice refunds the payment ${id}: check that at the provider`;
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
  const what = `The payment ${id} of ${moneyText(amount)} at ${provider}`;
  const why = error === null ? '' : ` (${error})`;
  if (state === 'open' || state === 'unpaid')
    return failed(
      `${what} was not paid${why}.`,
      'Run the command again, and pay in time. If you did pay, refund it at the provider.',
    );
  if (state === 'paid')
    return failed(
      `${what} is paid, but not refunded${why}.`,
      'Look for the refund at the provider, and make it there if it is missing. The key needs the right to refund, and the account enough money.',
    );
  return hasNotice
    ? ok(`${what} was paid, its signed notice arrived, and it is refunded.`)
    : failed(
        `${what} was paid and refunded, but no valid notice arrived.`,
        `The provider must reach ${requestOf('receivePaymentCallback', { path: { provider } }).url}, and sign with the secret that the order service has. See docs/runbooks/notices-refused.md.`,
      );
}

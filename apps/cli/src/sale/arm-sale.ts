import type { PreflightView, SaleView } from '@floodgate/contracts';
import type { Call, Result } from '../command/command.js';
import { integer } from '../command/options.js';
import { pause } from '../command/pause.js';
import type { Ending } from '../exit-codes.js';
import { checkWarnings } from '../output/warnings.js';
import { printOffer } from './print-offer.js';

export const armSeconds = {
  flags: '--wait <seconds>',
  about: 'how long to wait for the sale to be armed',
  parse: integer('--wait', 0, 3_600),
  default: 15,
} as const;

export const reviewedVersion = {
  flags: '--reviewed <version>',
  about: 'approve the sale only if it still has this version, which `sale show` prints',
  parse: integer('--reviewed', 1, 2 ** 31 - 1),
} as const;

const pollMs = 500;
/** A sale is armed at its approval, but not earlier than this before it opens. */
const armsBeforeOpeningMs = 600_000;
const armed: readonly SaleView['state'][] = ['ARMED', 'OPEN', 'PAUSED'];

/** Approves a sale if necessary, then waits until the platform has armed it, and prints the result. */
export async function armSale({
  gateway,
  args: [id],
  options,
  stop,
  screen,
  json,
}: Call<readonly [string], { wait: number; reviewed: number | undefined }>): Promise<Result> {
  const path = { id };
  const deadline = Date.now() + options.wait * 1_000;
  let sale = await gateway.call('getAdminSale', { path });
  if (sale.state === 'SUBMITTED') {
    if (!json) await printOffer({ gateway, screen }, sale);
    sale = await gateway.call('approveSale', { path, query: { version: options.reviewed } });
  }
  while (isWaiting(sale) && !isLater(sale) && Date.now() < deadline) {
    await pause(pollMs, stop, `stopped waiting; the platform will keep trying to arm ${sale.id}`);
    sale = await gateway.call('getAdminSale', { path });
  }
  return isWaiting(sale) && isLater(sale)
    ? forecast(sale, await gateway.call('getPreflight', { path }))
    : resultOf(sale);
}

/** The present results of the checks. The platform repeats them ten minutes before the opening, and only then they decide. */
function forecast(sale: SaleView, preflight: PreflightView): Result {
  const failing = preflight.rows.filter(({ ok }) => !ok);
  const when = `ten minutes before it opens at ${sale.opensAt}`;
  if (failing.length === 0)
    return describeEnding(
      sale,
      'done',
      `is approved and will be armed automatically ${when}`,
      checkWarnings(preflight),
    );
  const reasons = failing.map(({ check, detail }) => `${check}: ${detail}`);
  return describeEnding(sale, 'refused', `is approved, but these problems will keep it from being armed ${when}:`, [
    ...reasons,
    ...checkWarnings(preflight),
  ]);
}

function resultOf(sale: SaleView): Result {
  const { state, armError } = sale;
  if (armed.includes(state)) return describeEnding(sale, 'done', `is ${state}`);
  if (state !== 'APPROVED')
    return describeEnding(sale, 'refused', `is ${state}: only a submitted or approved sale can be armed`);
  if (armError === null)
    return describeEnding(sale, 'unknown', 'is approved but not armed yet: run the command again, or increase --wait');
  return describeEnding(sale, 'refused', `is not armed: ${armError}`, [
    'It will be armed automatically once this is fixed.',
  ]);
}

function describeEnding(sale: SaleView, ending: Ending, update: string, more: readonly string[] = []): Result {
  return { value: sale, lines: [`${sale.id} ${update}`, ...more], ending };
}

const isWaiting = (sale: SaleView): boolean => sale.state === 'APPROVED' && sale.armError === null;

/**
 * Uses this machine's clock, only for messages and for the waiting time. A minute of tolerance covers a wrong clock.
 */
const isLater = (sale: SaleView): boolean => Date.parse(sale.opensAt) - Date.now() > armsBeforeOpeningMs + 60_000;

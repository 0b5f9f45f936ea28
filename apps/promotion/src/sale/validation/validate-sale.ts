import { because, refuse, saleStateAt, saleTerms, type Refusal, type StoredSaleState } from '@floodgate/contracts';
import { applied } from '../change/changed-fields.js';
import { inputOf, invalid } from '../draft/sale-input.js';
import type { InputError } from '../draft/sale-input-schema.js';
import { currencyOf, type Sale } from '../sale.js';
import { leftoversErrors } from '../sessions/leftovers.js';
import { saleErrors } from './sale-errors.js';

const drafts: readonly StoredSaleState[] = ['DRAFT', 'REJECTED'];
const validatedFields = new Set([...Object.keys(saleTerms), 'items', 'proposal']);

/**
 * Judges the whole sale that a change leaves, and the one that its proposal would leave. Every change of a stored sale passes here. A
 * submission or an approval needs a sale without errors. Other changes must only add none, so that a faulty sale can still be mended in
 * steps. Refuses the change of a draft with `INVALID_REQUEST` and `errors`, others with `INVALID_TRANSITION` and `state`.
 * @param sessions the sales of its activity
 */
export function validateSale(
  sale: Sale,
  changes: Partial<Sale>,
  sessions: readonly Sale[],
  nowMs: number,
): Refusal | null {
  const advances = changes.state === 'SUBMITTED' || changes.state === 'APPROVED';
  if (!advances && !Object.keys(changes).some((field) => validatedFields.has(field))) return null;
  const after = { ...sale, ...changes };
  const versions = changes.proposal ? [after, { ...after, ...applied(after, changes.proposal.changes) }] : [after];
  const known = new Set(advances ? [] : errorsOfSale(sale, sessions).map(textOf));
  const errors = versions.flatMap((one) => errorsOfSale(one, sessions, sale)).filter((one) => !known.has(textOf(one)));
  if (errors.length === 0) return null;
  if (!advances && drafts.includes(sale.state)) return invalid(errors);
  return refuse('INVALID_TRANSITION', because('sale-has-errors', { problem: textOf(errors[0]!) }), {
    state: saleStateAt(sale, nowMs),
  });
}

/** The errors of a stored sale, or of the version that replaces `before`. */
export function errorsOfSale(sale: Sale, sessions: readonly Sale[], before = sale): InputError[] {
  const others = sessions.filter(({ id }) => id !== sale.id);
  const errors = saleErrors(inputOf(sale), {
    merchantId: before.merchantId,
    stored: inputOf(before),
    currency: drafts.includes(before.state) ? undefined : currencyOf(before),
    isSession: sale.activity !== undefined,
    sessions: sale.activity?.oneSessionPerBuyer ? others : undefined,
  });
  // A draft can name another sale before the two are grouped into an activity.
  const isLooseDraft = !sale.activity && drafts.includes(sale.state);
  return isLooseDraft ? errors : [...errors, ...leftoversErrors(sale, others)];
}

export const textOf = ({ path, message }: InputError): string => `${path}: ${message}`;

import type { Actor, DeclaredSale, Refusal, RequestOf, SaleWarning, Schema } from '@floodgate/contracts';
import type { InputError } from '../../sale/draft/sale-input-schema.js';
import type { Sale } from '../../sale/sale.js';

export type ApplyRequest = RequestOf<'apply-sales'> & { actor: Actor & { publishesAlone: true } };

/** The stored sales that a plan depends on. It is carried out only if none of them has changed, and none has joined them. */
export interface Snapshot {
  /** The sales that the file names, by their references. */
  named: ReadonlyMap<string, Sale>;
  /** The sales that could sell since the stock was counted. Empty if the file has no stock. */
  selling: readonly Sale[];
  /** Sessions that ended before the count, but whose leftovers can still reach one of those sales, or a new one. */
  earlier: readonly Sale[];
}

/** The IDs of the stored sales whose leftovers a new session of the file will take. */
export const newSourcesOf = ({ sales }: ApplyRequest, named: Snapshot['named']): string[] =>
  sales
    .filter(({ reference }) => !named.has(reference))
    .map(({ leftoversFrom = '', terms }) => named.get(leftoversFrom)?.id ?? terms['leftoversFrom'])
    .filter((id) => typeof id === 'string');

/** What has to happen to one sale of the file. */
export interface Step extends Pick<Schema<'AppliedSale'>, 'outcome' | 'quotas'> {
  declared: DeclaredSale;
  /** The position in the file. */
  at: number;
  /** The stored sale, or the draft of a new one. */
  sale: Sale;
  /** The fields to write, and their action in the audit log. Null if there is nothing to do. */
  write: { changes: Partial<Sale>; action: string } | null;
  warnings: SaleWarning[];
}

/** Says which sale of the file was refused, and points its errors at that sale's terms. */
export function refusalOfSale(refusal: Refusal, { declared, at }: Pick<Step, 'declared' | 'at'>): Refusal {
  const named = { ...refusal, detail: `Sale ${declared.reference}: ${refusal.detail}` };
  const { errors } = (refusal.extra ?? {}) as { errors?: InputError[] };
  if (!errors) return named;
  const moved = errors.map((error) => ({ ...error, path: `/sales/${at}/terms${error.path}` }));
  return { ...named, extra: { ...refusal.extra, errors: moved } };
}

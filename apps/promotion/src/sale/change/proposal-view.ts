import { allTerms, apiName, itemTerms, namesOf, type Money, type SaleProposalView } from '@floodgate/contracts';
import { isoTime } from '@floodgate/platform';
import type { FieldChange, Proposal, Sale } from '../sale.js';
import { applied, changedFields } from './changed-fields.js';

/** The name of a field in the public API. */
export const nameOf = ({ field }: FieldChange): string => apiName(field.replace('items.', ''));

/** Shows the proposed values beside the present ones, which may have changed since the proposal. */
export const proposalView = (sale: Sale, { by, atMs, changes, priceRise }: Proposal): SaleProposalView => ({
  proposedBy: by,
  proposedAt: isoTime(atMs),
  ...(priceRise && { priceRise }),
  changes: [...differences(sale, { ...sale, ...applied(sale, changes) }), ...termsOfAdded(sale, changes)],
});

/** An approver has to see what an added item is and costs, not only its SKU. */
const termsOfAdded = (sale: Sale, changes: readonly FieldChange[]): SaleProposalView['changes'] =>
  changes
    .flatMap(({ added }) => added?.item ?? [])
    .flatMap((item) =>
      namesOf(itemTerms).flatMap((name) => {
        const change: FieldChange = { field: `items.${name}` };
        const to = name === 'skuId' ? null : shown(change, item[name], sale);
        return to === null ? [] : { field: nameOf(change), skuId: item.skuId, from: null, to };
      }),
    );

/** What differs between two versions of a sale, or between two sales. */
export const differences = (before: Sale, after: Sale): SaleProposalView['changes'] =>
  changedFields(before, after).map(({ skuId, from, to, ...change }) => ({
    field: nameOf(change),
    ...(skuId === undefined ? {} : { skuId }),
    from: shown(change, from, before),
    to: shown(change, to, after),
    ...(change.field === 'items.price' && differsByOverHalf(from as Money, to as Money) && { isLarge: true }),
  }));

const differsByOverHalf = (from: Money, to: Money): boolean => Math.abs(to.amount - from.amount) * 2 > from.amount;

const shown = ({ field }: FieldChange, value: unknown, sale: Sale): unknown =>
  value === undefined || value === null ? null : allTerms[field].show(value, sale);

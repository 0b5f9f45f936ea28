import { accept, refuse, refuseField, unitsOfWaves, type Outcome, type Refusal } from '@floodgate/contracts';
import { z } from 'zod';
import { saleInputSchema, type Fault, type SaleInput } from './sale-input.schema.js';
import type { OfferedItem, SaleContent } from '../sale.entity.js';
import { offerOf, termsOf } from '../sale.view.js';
import { saleFaults } from '../judge/sale-faults.js';
import { movedTime, moveWaves, storedWaves } from '../waves.js';

/**
 * Checks the complete body of a sale. Refuses with `INVALID_REQUEST` and every fault in `errors: [{ path, message }]`.
 * @param merchantId the merchant who sends the request, because merchants create only their own sales
 * @param stored the sale that this body changes
 */
export function readSaleInput(raw: unknown, merchantId: string, stored?: SaleInput): Outcome<SaleContent> {
  const parsed = saleInputSchema.safeParse(raw);
  const faults = [
    ...(parsed.success ? [] : parsed.error.issues.flatMap(faultsOf)),
    ...saleFaults(wellFormedPart(raw), { merchantId, stored }),
  ];
  if (!parsed.success || faults.length > 0) return invalid(faults);
  return accept(contentOf(parsed.data));
}

/**
 * Replaces top-level fields of a draft, and checks the result like a new body. If the opening moves, waves and `collectBy` move with it,
 * unless the patch names them.
 * @param draft the stored draft, converted by {@link inputOf}
 */
export function readSalePatch(draft: SaleInput, patch: unknown, merchantId: string): Outcome<SaleContent> {
  const fields = z.record(z.string(), z.unknown()).safeParse(patch);
  if (!fields.success) return refuseField('', 'must be an object', 'The body must be an object.');
  const { audience, ...others } = fields.data;
  const given = audience === undefined || isShortened(audience) ? {} : { audience };
  // A malformed time is refused later.
  const movedByMs = Date.parse(String(others['opensAt'])) - Date.parse(draft.opensAt) || 0;
  const items = moveWaves(draft.items, movedByMs);
  const { collectBy, ...stored } = draft;
  const isPickup = (others['payment'] ?? draft.payment) === 'at-pickup';
  const kept = isPickup && collectBy ? { collectBy: movedTime(collectBy, movedByMs) } : {};
  return readSaleInput({ ...stored, ...kept, items, ...others, ...given }, merchantId, draft);
}

/** Whether the audience comes from a list of sales, which omits the accounts. Then the draft keeps its accounts. */
const isShortened = (audience: unknown): boolean =>
  typeof audience === 'object' && audience !== null && 'omitted' in audience && audience.omitted !== 0;

/** The request body that would create this sale. */
export const inputOf = (content: SaleContent): SaleInput => ({
  ...termsOf(content),
  items: content.items.map((item) => offerOf(item, content)),
  ...(content.audience ? { audience: { accounts: content.audience.accounts } } : {}),
});

function contentOf(input: SaleInput): SaleContent {
  return {
    title: input.title,
    ...(input.description ? { description: input.description } : {}),
    ...(input.imageUrls?.length ? { imageUrls: input.imageUrls } : {}),
    merchantId: input.merchantId,
    mode: 'race',
    opensAtMs: Date.parse(input.opensAt),
    closesAtMs: Date.parse(input.closesAt),
    paymentWindowSeconds: input.paymentWindowSeconds,
    collectByMs: input.collectBy === undefined ? null : Date.parse(input.collectBy),
    latePayment: input.latePayment ?? 'refund',
    afterDecline: input.afterDecline ?? 'release',
    returns: input.returns ?? 'line',
    recipient: input.recipient ?? 'none',
    limits: input.limits,
    challenge: input.challenge,
    codes: input.codes ?? null,
    audience: input.audience ? { accounts: input.audience.accounts, byCode: false } : null,
    items: input.items.map((item) => itemOf(item, Date.parse(input.opensAt))),
  };
}

const itemOf = (item: SaleInput['items'][number], opensAtMs: number): OfferedItem => ({
  skuId: item.skuId,
  title: item.title,
  ...(item.description ? { description: item.description } : {}),
  imageUrl: item.imageUrl ?? null,
  ...(item.moreImageUrls?.length ? { moreImageUrls: item.moreImageUrls } : {}),
  ...(item.deliveryNote ? { deliveryNote: item.deliveryNote } : {}),
  kind: item.kind,
  price: item.price,
  listPrice: item.listPrice ?? null,
  quota: item.quota ?? unitsOfWaves(item.waves ?? []),
  ...(item.waves?.length ? { waves: storedWaves(item.waves, opensAtMs) } : {}),
  perAccount: item.perAccount ?? null,
});

/**
 * The top-level fields that are valid by themselves. So rules that concern several fields can be checked even if another field is invalid.
 */
function wellFormedPart(raw: unknown): Partial<SaleInput> {
  if (typeof raw !== 'object' || raw === null) return {};
  const given = raw as Record<string, unknown>;
  return Object.fromEntries(
    Object.entries(saleInputSchema.shape).flatMap(([name, schema]) => {
      const field = schema.safeParse(given[name]);
      return field.success && field.data !== undefined ? [[name, field.data]] : [];
    }),
  );
}

export const invalid = (faults: readonly Fault[]): Refusal =>
  refuse('INVALID_REQUEST', summary(faults), { errors: faults });

export function faultsOf(issue: z.core.$ZodIssue): Fault[] {
  const path = pointer(issue.path);
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) => ({ path: path + pointer([key]), message: 'is not a field of the contract' }));
  return [{ path, message: issue.message }];
}

const pointer = (path: readonly PropertyKey[]): string =>
  path.map((step) => `/${String(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');

const summary = (faults: readonly Fault[]): string =>
  faults.length === 1
    ? `${faults[0]!.path || 'The body'}: ${faults[0]!.message}.`
    : `${faults.length} faults, see errors.`;

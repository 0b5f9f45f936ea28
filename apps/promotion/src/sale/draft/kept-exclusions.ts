import { because, type Actor, type Cause, type RequestOf, type SaleWarning } from '@floodgate/contracts';
import { unlessSilent, type RequestClient } from '@floodgate/platform';
import { warningOf } from '../preflight/check-rows.js';

/** Short enough that the caller still gets its draft, with a warning, while the order service hangs. */
const timeoutMs = 2_000;

/** Warns about the first of the other sales whose exclusions this one lacks. Null if there is none, or the order service is down. */
export async function missingExclusions(
  client: RequestClient,
  saleId: string,
  fromSaleIds: string[],
): Promise<Cause | null> {
  if (fromSaleIds.length === 0) return null;
  const missing = await unlessSilent(
    client.request('count-missing-exclusions', { saleId, fromSaleIds }, { timeoutMs: timeoutMs / 2 }),
  );
  return missing?.sales[0] ? because('exclusions-not-copied', missing.sales[0]) : null;
}

/** Gives stored drafts their original's exclusions if the merchant has asked for that, and warns about any that are left behind. */
export async function keepExclusions(
  client: RequestClient,
  { actor, isWanted }: { actor: Actor; isWanted: boolean | undefined },
  fromSaleId: string,
  draftIds: readonly string[],
): Promise<SaleWarning[]> {
  if (!isWanted) {
    const cause = draftIds[0] ? await missingExclusions(client, draftIds[0], [fromSaleId]) : null;
    return cause ? [warningOf('exclusions', cause)] : [];
  }
  const call = { actor, nowMs: Date.now(), query: {}, headers: {}, body: { fromSaleId } };
  const results = await Promise.all(
    draftIds.map((id) =>
      unlessSilent(
        client.request('copyExclusions', { ...call, path: { id } } as RequestOf<'copyExclusions'>, { timeoutMs }),
      ),
    ),
  );
  return results.every((result) => result?.ok)
    ? []
    : [warningOf('exclusions', because('exclusions-copy-failed', { saleId: fromSaleId }))];
}

import {
  accept,
  because,
  refuse,
  type Actor,
  type Cause,
  type Outcome,
  type Refusal,
  type RequestOf,
} from '@floodgate/contracts';
import { unlessSilent, type RequestClient } from '@floodgate/platform';

/** Short enough that the caller learns the cause of its refusal while the order service hangs. */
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

/**
 * Whether a copy must get its original's exclusions. Ask before storing the copy, so that an outage of the order service leaves no draft
 * that excluded buyers could enter. Refuses with `UNAVAILABLE`.
 */
export async function needsExclusions(
  client: RequestClient,
  fromSaleId: string,
  draftId: string,
  isWanted: boolean | undefined,
): Promise<Outcome<boolean>> {
  if (isWanted === false) return accept(false);
  const missing = await unlessSilent(
    client.request('count-missing-exclusions', { saleId: draftId, fromSaleIds: [fromSaleId] }, { timeoutMs }),
  );
  return missing ? accept(missing.sales.length > 0) : notCopied(fromSaleId);
}

/** Gives stored drafts their original's exclusions. Refuses with `UNAVAILABLE`, and a repeat with the same key finishes the work. */
export async function keepExclusions(
  client: RequestClient,
  actor: Actor,
  fromSaleId: string,
  draftIds: readonly string[],
): Promise<Refusal | null> {
  const call = { actor, nowMs: Date.now(), query: {}, headers: {}, body: { fromSaleId } };
  const results = await Promise.all(
    draftIds.map((id) =>
      unlessSilent(
        client.request('copyExclusions', { ...call, path: { id } } as RequestOf<'copyExclusions'>, { timeoutMs }),
      ),
    ),
  );
  return results.every((result) => result?.ok) ? null : notCopied(fromSaleId);
}

const notCopied = (saleId: string): Refusal => refuse('UNAVAILABLE', because('exclusions-copy-failed', { saleId }));

import type { Result, Schemas } from '@floodgate/client';
import { Shared, useShared } from '../parts/shared.js';

type Warned = Pick<Schemas['Sale'], 'id' | 'version' | 'warnings'>;

/** The API sends warnings only in its answer to a change, and the sale's page opens after that. */
const last = new Shared<Warned | null>(null);

/** Keeps the warnings of a saved, copied or submitted sale for its page, and returns the answer. */
export function keepWarnings<Outcome extends Result<Warned>>(response: Outcome): Outcome {
  if (response.ok) last.value = response.value;
  return response;
}

/** The warnings about this version of a sale. */
export function useWarnings({ id, version }: Warned): Schemas['SaleWarning'][] {
  const kept = useShared(last);
  return (kept?.id === id && kept.version >= version && kept.warnings) || [];
}

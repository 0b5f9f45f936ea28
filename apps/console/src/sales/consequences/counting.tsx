import type { JSX } from 'preact';
import { ErrorMessage } from '../../parts/error-message.js';
import type { QueryResult } from '../../parts/use-query.js';
import { useConsequenceTexts } from './consequences-texts.js';

/** Stands in the place of figures that the server has not sent yet. */
export function Counting({ error, reload }: Pick<QueryResult<unknown>, 'error' | 'reload'>): JSX.Element {
  const t = useConsequenceTexts();
  return error ? <ErrorMessage error={error} onRetry={reload} /> : <p role="status">{t.counting}</p>;
}

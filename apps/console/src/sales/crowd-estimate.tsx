import { crowdReasons } from '@floodgate/contracts/reasons';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ErrorMessage } from '../parts/error-message.js';
import { Input } from '../parts/field.js';
import { useFreshQuery } from '../parts/use-query.js';
import { CheckList } from './check-list.js';
import { useCheckTexts } from './checks-texts.js';

/** Asks for the expected crowd, and shows how long its logins and payments will take. */
export function CrowdEstimate({ saleId }: { saleId: string }): JSX.Element {
  const t = useCheckTexts();
  const [typed, setTyped] = useState('');
  const [visitors, setVisitors] = useState(0);
  const { value, error, isLoading, reload } = useFreshQuery(
    'getPreflight',
    visitors > 0 && { path: { id: saleId }, query: { visitors } },
  );
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    setVisitors(Number(typed));
    reload();
  };
  return (
    <section class="card sale-part crowd-estimate">
      <h2>{t.crowd}</h2>
      <form onSubmit={submit}>
        <Input label={t.visitors} type="number" required min={1} max={100_000_000} value={typed} onText={setTyped} />
        <button>{t.estimate}</button>
      </form>
      <div aria-live="polite" aria-busy={isLoading}>
        {value && <CheckList rows={value.rows.filter(({ check }) => check in crowdReasons)} />}
        <ErrorMessage error={error} onRetry={reload} />
      </div>
    </section>
  );
}

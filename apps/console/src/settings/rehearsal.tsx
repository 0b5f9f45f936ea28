import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { usePages } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Input, Select } from '../parts/field.js';
import { Submit } from '../parts/form.js';
import { copy } from '../parts/toast.js';
import { timeText, useLanguage } from '../parts/values.js';
import { useSettingsTexts } from './settings-texts.js';

/** Writes the command that plays a sale with virtual buyers. A browser cannot play thousands of them. */
export function Rehearsal(): JSX.Element {
  const t = useSettingsTexts();
  const language = useLanguage();
  const planned = usePages('listAdminSales', { limit: 100, brief: true, state: 'APPROVED' });
  const ready = usePages('listAdminSales', { limit: 100, brief: true, state: 'ARMED' });
  const [chosen, setChosen] = useState('');
  const [buyers, setBuyers] = useState(1_000);
  const [seconds, setSeconds] = useState(30);
  const sales = [...(ready.items ?? []), ...(planned.items ?? [])].toSorted((a, b) =>
    a.opensAt.localeCompare(b.opensAt),
  );
  const sale = chosen || sales[0]?.id;
  const parts = [`floodgate rehearse ${sale}`, `--buyers ${buyers}`, `--seconds ${seconds}`];
  const options = sales.map(({ id, title, opensAt }) => [id, `${title} · ${timeText(opensAt, language)}`] as const);
  if (!planned.items || !ready.items)
    return <ErrorMessage error={planned.error ?? ready.error} onRetry={planned.reload} />;
  if (!sale) return <Empty next={t.noSalesNext}>{t.noSales}</Empty>;
  return (
    <div class="form card">
      <Select label={t.sale} options={options} value={sale} onChoose={setChosen} />
      <Input label={t.buyers} type="number" min={1} value={buyers} onText={(text) => setBuyers(parseFloat(text))} />
      <Input label={t.seconds} type="number" min={1} value={seconds} onText={(text) => setSeconds(parseFloat(text))} />
      <code class="quoted command">
        {parts.map((part) => (
          <span key={part}>{part}</span>
        ))}
      </code>
      <Submit action={t.copy} onClick={() => copy(parts.join(' '), t.copied)} />
    </div>
  );
}

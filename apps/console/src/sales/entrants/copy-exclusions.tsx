import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../../parts/action.js';
import { Dialog } from '../../parts/confirm.js';
import '../../parts/dialog-form.css';
import { ErrorMessage } from '../../parts/error-message.js';
import { Select } from '../../parts/field.js';
import { Form, Submit } from '../../parts/form.js';
import { usePartsTexts } from '../../parts/parts-texts.js';
import { say } from '../../parts/toast.js';
import { useQuery } from '../../parts/use-query.js';
import { timeText, useLanguage } from '../../parts/values.js';
import { useEntrantsTexts } from './entrants-texts.js';

/** Adds the exclusions of another of the merchant's sales. */
export function CopyExclusionsDialog({ saleId, onClose }: { saleId: string; onClose: () => void }): JSX.Element {
  const t = useEntrantsTexts().copy;
  const { cancel } = usePartsTexts();
  const language = useLanguage();
  const { run, isBusy, error } = useAction();
  const sales = useQuery('listAdminSales', { query: { brief: true, limit: 100 } });
  const options = (sales.value?.items ?? [])
    .filter(({ id }) => id !== saleId)
    .map(({ id, title, opensAt }) => [id, `${title} · ${timeText(opensAt, language)} · ${id}`] as const);
  const [chosen, setChosen] = useState<string | null>(null);
  const fromSaleId = chosen ?? options[0]?.[0];
  const copy = async (): Promise<void> => {
    if (isBusy || !fromSaleId) return;
    const response = await run('copyExclusions', { path: { id: saleId }, body: { fromSaleId } });
    if (!response.ok) return;
    say(t.done(response.value.copied));
    onClose();
  };
  return (
    <Dialog title={t.title} onClose={onClose}>
      <Form class="dialog-form" onSend={copy}>
        <ErrorMessage error={sales.error} onRetry={sales.reload} />
        {sales.value && !fromSaleId && <p>{t.noOtherSale}</p>}
        {fromSaleId && (
          <Select label={t.from} hint={t.hint} options={options} value={fromSaleId} onChoose={setChosen} />
        )}
        {fromSaleId && <Submit action={t.action} other={[cancel, onClose]} isBusy={isBusy} error={error} />}
      </Form>
    </Dialog>
  );
}

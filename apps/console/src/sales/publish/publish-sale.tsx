import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../../frame/api.js';
import { useAction } from '../../parts/action.js';
import { Dialog } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Submit } from '../../parts/form.js';
import { say } from '../../parts/toast.js';
import { usePartsTexts } from '../../parts/parts-texts.js';
import { CheckList, type CheckRow } from '../check-list.js';
import { Consequence } from '../sale-decisions.js';
import { keepWarnings } from '../sale-warnings.js';
import { useApprovalTexts } from './approval-texts.js';
import './publish.css';

/** Promotion asks other services for the checks. */
const checksTimeoutMs = 12_000;

/**
 * Publishes the version on the page with one press. No approver sees its checks, and it cannot become a draft again. So the button asks
 * first if a check fails.
 */
export function PublishSale({ sale }: { sale: Schemas['Sale'] }): JSX.Element {
  const t = useApprovalTexts();
  const { cancel } = usePartsTexts();
  const { run, isBusy, error } = useAction();
  const [isChecking, setChecking] = useState(false);
  /** The checks that fail; none if they could not run. Null while there is nothing to ask. */
  const [failed, setFailed] = useState<CheckRow[] | null>(null);
  const path = { id: sale.id };
  const publish = async (): Promise<void> => {
    if (isBusy) return;
    const response = keepWarnings(await run('publishSale', { path, query: { version: sale.version } }));
    if (response.ok) say(t.published);
    setFailed(null);
  };
  const press = async (): Promise<void> => {
    if (isChecking || isBusy) return;
    setChecking(true);
    const checks = await call('getPreflight', { path }, { timeoutMs: checksTimeoutMs });
    setChecking(false);
    const rows = checks.ok ? checks.value.rows.filter(({ ok }) => !ok) : [];
    if (checks.ok && rows.length === 0) await publish();
    else setFailed(rows);
  };
  const close = (): void => setFailed(null);
  return (
    <section class="card decision publish-sale" aria-label={t.title}>
      <h2>{t.title}</h2>
      <div>
        <Consequence sale={sale} />
        <p>{t.final}</p>
      </div>
      <ErrorMessage error={error} />
      <div class="row">
        <button class="primary" aria-busy={isChecking || isBusy} onClick={() => void press()}>
          {t.publish}
        </button>
      </div>
      {failed && (
        <Dialog title={t.unreadyTitle(sale.title)} onClose={close}>
          <div class="consequence">
            <p>{failed.length > 0 ? t.unready : t.unchecked}</p>
            <CheckList rows={failed} />
          </div>
          <Submit action={t.publish} isBusy={isBusy} other={[cancel, close]} onClick={publish} />
        </Dialog>
      )}
    </section>
  );
}

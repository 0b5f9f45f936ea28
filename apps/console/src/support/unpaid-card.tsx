import type { Schemas } from '@floodgate/client';
import { exactAccount } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { Confirm } from '../parts/confirm.js';
import { useSupportTexts } from './support-texts.js';

interface Props {
  accountId: string;
  counts: Schemas['UnpaidReservations'];
}

/** How near a buyer is to a sale's limit of unpaid reservations, and the button that resets the count. */
export function UnpaidCard({ accountId, counts }: Props): JSX.Element {
  const t = useSupportTexts().unpaid;
  const { saleId, title, limit, open, abandoned, left } = counts;
  const reset = { path: { accountId: exactAccount(accountId) }, body: { saleId, reason: t.reason } };
  return (
    <section class="card case unpaid">
      <h3>{left === 0 ? t.barred(title) : t.title(title)}</h3>
      <p>{t.counts(abandoned, open, limit)}</p>
      <Confirm title={t.ask} action={t.reset} onConfirm={(run) => run('resetUnpaidReservations', reset)} done={t.done}>
        <p>{t.consequence}</p>
      </Confirm>
    </section>
  );
}

import { formatMoney, isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../../parts/action.js';
import { useQuery } from '../../parts/use-query.js';
import { Dialog } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Input, Select } from '../../parts/field.js';
import { Form, Submit } from '../../parts/form.js';
import { say } from '../../parts/toast.js';
import { useLanguage } from '../../parts/values.js';
import { UnitsAfter } from '../consequences/units-left.js';
import { useRaffleTexts } from '../raffle/raffle-texts.js';
import './steering.css';
import { useSteeringTexts } from './steering-texts.js';

/** A larger number is probably a scanned bar code or a typing error, and merchants cannot take units back. */
const unitsMax = 1_000_000;

/** Lets a merchant add units to a sale that is ready or running. */
export function AddUnits({ saleId }: { saleId: string }): JSX.Element {
  const t = useSteeringTexts();
  const [isOpen, setOpen] = useState(false);
  const { value: sale, error, reload } = useQuery('getAdminSale', isOpen && { path: { id: saleId } });
  const close = (): void => setOpen(false);
  return (
    <>
      <button class="add-units" onClick={() => setOpen(true)}>
        {t.add}
      </button>
      {isOpen && (
        <Dialog title={t.add} onClose={close}>
          {sale ? <UnitsForm sale={sale} onClose={close} /> : <ErrorMessage error={error} onRetry={reload} />}
        </Dialog>
      )}
    </>
  );
}

function UnitsForm({
  sale: { id, items, mode },
  onClose,
}: {
  sale: Schemas['Sale'];
  onClose: () => void;
}): JSX.Element {
  const t = useSteeringTexts();
  const raffle = useRaffleTexts();
  const language = useLanguage();
  const { run, isBusy, error, forget } = useAction();
  const [at, setAt] = useState(0);
  const [text, setText] = useState('');
  const [reason, setReason] = useState('');
  const [wasSent, setSent] = useState(false);
  const item = items[at]!;
  const delta = Number(text);
  const isNumber = Number.isInteger(delta) && delta >= 1 && delta <= unitsMax;
  const add = async (): Promise<void> => {
    setSent(true);
    if (isBusy || !isNumber || !reason.trim()) return;
    const response = await run('changeStock', { path: { id, itemId: item.id }, body: { delta, reason } });
    if (!response.ok) return;
    const { quota, codesMissing = 0 } = response.value;
    say(`${t.added(item.title, quota)} ${codesMissing > 0 ? t.codesMissing(codesMissing) : ''}`);
    onClose();
  };
  const available = error && 'available' in error && typeof error.available === 'number' ? error.available : null;
  return (
    <Form class="units-form" noValidate onSend={add} onInput={forget}>
      <Select
        label={t.product}
        options={items.map(({ title, skuId }, index) => [index, `${title} (${skuId})`])}
        value={at}
        onChoose={setAt}
      />
      <Input
        label={t.units}
        name="units"
        type="number"
        min="1"
        value={text}
        onText={setText}
        error={wasSent && !isNumber ? t.unitsWrong : available === null ? null : t.tooFew(available)}
      />
      <Input
        label={t.reason}
        hint={t.reasonHint}
        name="reason"
        value={reason}
        onText={setReason}
        error={wasSent && !reason.trim() ? t.reasonMissing : null}
      />
      {item.kind === 'voucher' && <p class="notice warn">{t.needsCodes}</p>}
      <p>
        {isNumber && <b>{t.total(item.quota, item.quota + delta, formatMoney(item.price, language))}</b>}{' '}
        {isRaffle({ mode }) ? raffle.addedUnits : t.final}
      </p>
      {isNumber && <UnitsAfter saleId={id} itemId={item.id} delta={delta} />}
      <Submit action={t.add} isBusy={isBusy} error={available === null ? error : null} other={[t.cancel, onClose]} />
    </Form>
  );
}

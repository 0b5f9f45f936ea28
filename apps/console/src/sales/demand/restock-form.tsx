import type { Refusal, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Action } from '../../parts/action.js';
import { Input } from '../../parts/field.js';
import { Form, Submit } from '../../parts/form.js';
import { usePartsTexts } from '../../parts/parts-texts.js';
import { namesOf } from '../../result/item-names.js';
import { DemandTable } from './demand-table.js';
import { useDemandTexts } from './demand-texts.js';

/** A larger number is probably a scanned barcode or a typo, and merchants cannot take units back. */
const unitsMax = 1_000_000;
const itemsMax = 100;

interface Props {
  sale: Schemas['Sale'];
  demand: Schemas['SaleDemand'] | null;
  /** What was entered before going back from the review. */
  start: Schemas['RestockRequest'] | undefined;
  action: Action;
  onReview: (body: Schemas['RestockRequest']) => Promise<void>;
  onClose: () => void;
}

/** The first step of a restock: a quantity per size, and a reason. */
export function RestockForm({ sale, demand, start, action, onReview, onClose }: Props): JSX.Element {
  const t = useDemandTexts();
  const { cancel } = usePartsTexts();
  const [texts, setTexts] = useState(new Map(start?.items.map(({ itemId, quantity }) => [itemId, String(quantity)])));
  const [reason, setReason] = useState(start?.reason ?? '');
  const [wasSent, setSent] = useState(false);
  const items = sale.items.flatMap(({ id }) =>
    Number(texts.get(id)) > 0 ? { itemId: id, quantity: Number(texts.get(id)) } : [],
  );
  const mistake = [
    ![...texts.values()].every(isQuantity) && t.unitsWrong,
    items.length === 0 && t.nothing,
    items.length > itemsMax && t.tooMany(itemsMax),
    !reason.trim() && t.reasonMissing,
  ].find(Boolean);
  const short = shortageOf(action.error);
  const message = short ? t.tooFew(namesOf(sale.items).get(short.itemId)!.name, short.available) : wasSent && mistake;
  const send = (): void => {
    setSent(true);
    if (!mistake) void onReview({ items, reason });
  };
  const fieldOf = (itemId: string, name: string): JSX.Element => (
    <input
      name="units"
      inputMode="numeric"
      autoComplete="off"
      aria-label={t.unitsOf(name)}
      aria-invalid={short?.itemId === itemId || !isQuantity(texts.get(itemId) ?? '') || undefined}
      value={texts.get(itemId) ?? ''}
      onInput={({ currentTarget }) => setTexts(new Map(texts).set(itemId, currentTarget.value))}
    />
  );
  return (
    <Form class="consequence" noValidate onSend={send} onInput={action.forget}>
      <Input label={t.reason} hint={t.reasonHint} name="reason" maxLength={500} value={reason} onText={setReason} />
      <DemandTable sale={sale} demand={demand} fieldOf={fieldOf} />
      <div class="restock-footer">
        {message && (
          <p class="notice fault" role="alert">
            {message}
          </p>
        )}
        <Submit
          action={t.review}
          isBusy={action.isBusy}
          error={short ? null : action.error}
          other={[cancel, onClose]}
        />
      </div>
    </Form>
  );
}

const isQuantity = (text: string): boolean => /^\d*$/.test(text.trim()) && Number(text) <= unitsMax;

function shortageOf(error: Refusal | null): { itemId: string; available: number } | null {
  if (!error || !('available' in error && 'itemId' in error)) return null;
  return { itemId: String(error.itemId), available: Number(error.available) };
}

import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { addressOf } from '../frame/place.js';
import { useAction } from '../parts/action.js';
import { DialogForm } from '../parts/dialog-form.js';
import { Input, Select } from '../parts/field.js';
import { keysOf } from '../parts/keys-of.js';
import { say } from '../parts/toast.js';
import { timeText, useLanguage } from '../parts/values.js';
import { useKeptExclusions } from '../sales/entrants/exclusion-choices.js';
import { copiesMax, joins, membersOf, openingErrors, openingsOf, type Rhythm } from './series.js';
import { useSessionTexts } from './sessions-texts.js';

type Sale = Schemas['Sale'];
type Units = NonNullable<Schemas['ActivityRequest']['units']>;

/** Makes an activity whose sessions are copies of a sale. */
export function NewSessions({ sale, onClose }: { sale: Sale; onClose: () => void }): JSX.Element {
  const t = useSessionTexts();
  const language = useLanguage();
  const { run, isBusy, error } = useAction();
  const own = Number(joins(sale));
  const [rhythm, setRhythm] = useState<Rhythm>('day');
  const [openings, setOpenings] = useState(() => openingsOf(sale, rhythm, Math.min(2, copiesMax(sale)), Date.now()));
  const [title, setTitle] = useState(sale.title);
  const [isOneEach, setOneEach] = useState(false);
  const [units, setUnits] = useState<Units | ''>('');
  const exclusions = useKeptExclusions(sale.id);
  const [wasTried, setTried] = useState(false);
  const errors = openingErrors(sale, openings, isOneEach, Date.now());
  const create = async (): Promise<void> => {
    setTried(true);
    if (title.trim() === '' || units === '' || errors.some(Boolean)) return;
    const body = { title: title.trim(), oneSessionPerBuyer: isOneEach, units, ...membersOf(sale, openings) };
    const response = await run('createActivity', { body: { ...body, ...exclusions.fields } });
    if (!response.ok) return;
    onClose();
    say(t.created(response.value.sessions.length));
    if (!joins(sale)) location.hash = addressOf('sales', [response.value.sessions[0]!.saleId]);
  };
  const repeat = (chosen: Rhythm, count: number): void => {
    setRhythm(chosen);
    setOpenings(openingsOf(sale, chosen, count, Date.now()));
  };
  const rhythms = keysOf(t.rhythms).map((one) => [one, t.rhythms[one]] as const);
  const counts = Array.from({ length: copiesMax(sale) }, (_, at) => [at + 1, at + 1 + own] as const);
  return (
    <DialogForm
      title={t.repeat}
      action={t.create(openings.length + own)}
      onSend={create}
      isBusy={isBusy}
      error={error}
      onClose={onClose}
    >
      <p>{joins(sale) ? t.joins(timeText(sale.opensAt, language)) : t.isModel}</p>
      {(sale.audience || sale.items.some(({ kind }) => kind === 'voucher')) && <p class="notice warn">{t.notCopied}</p>}
      <Input
        label={t.name}
        name="title"
        maxLength={500}
        value={title}
        error={wasTried && title.trim() === '' ? t.noName : null}
        onText={setTitle}
      />
      <StockChoice sale={sale} units={units} isMissing={wasTried && units === ''} onChoose={setUnits} />
      <div class="pair">
        <Select label={t.rhythm} options={rhythms} value={rhythm} onChoose={(one) => repeat(one, openings.length)} />
        <Select label={t.title} options={counts} value={openings.length} onChoose={(count) => repeat(rhythm, count)} />
      </div>
      {openings.map((opening, index) => (
        <Input
          key={index}
          label={t.opening(index + 1 + own)}
          type="datetime-local"
          name="opening"
          value={opening}
          error={wasTried && errors[index] ? t.errors[errors[index]] : null}
          onText={(text) => setOpenings(openings.map((other, at) => (at === index ? text : other)))}
        />
      ))}
      <OneEach isChecked={isOneEach} onChange={setOneEach} />
      {exclusions.boxes}
    </DialogForm>
  );
}

function OneEach({ isChecked, onChange }: { isChecked: boolean; onChange: (isChecked: boolean) => void }): JSX.Element {
  const t = useSessionTexts();
  return (
    <label class="tick">
      <input type="checkbox" name="oneEach" checked={isChecked} onChange={() => onChange(!isChecked)} />
      {t.oneEach}
    </label>
  );
}

interface StockChoiceProps {
  sale: Sale;
  units: Units | '';
  isMissing: boolean;
  onChoose: (units: Units | '') => void;
}

/** Nothing is preselected, because only the merchant knows how many units exist. */
function StockChoice({ sale, units, isMissing, onChoose }: StockChoiceProps): JSX.Element {
  const t = useSessionTexts();
  const hints = { '': null, left: joins(sale) ? t.stockHints.draft : t.stockHints.left, planned: t.stockHints.planned };
  return (
    <Select<Units | ''>
      label={t.stock}
      name="units"
      options={(['', 'left', 'planned'] as const).map((one) => [one, t.stocks[one]] as const)}
      value={units}
      hint={hints[units]}
      error={isMissing ? t.noStock : null}
      onChoose={onChoose}
    />
  );
}

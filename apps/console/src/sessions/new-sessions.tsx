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
import {
  copiesMax,
  isUnclosed,
  joins,
  membersOf,
  openingErrors,
  openingsOf,
  type OpeningError,
  type Rhythm,
} from './series.js';
import { useSessionTexts } from './sessions-texts.js';

type Sale = Schemas['Sale'];
type Units = NonNullable<Schemas['ActivityRequest']['units']>;

interface Props {
  sale: Sale;
  /** The activity that gets the sessions. Without it, they make a new one. */
  activity?: Schemas['Activity'];
  onClose: () => void;
}

/** Makes sessions that are copies of a sale. */
export function NewSessions({ sale, activity, onClose }: Props): JSX.Element {
  const t = useSessionTexts();
  const language = useLanguage();
  const { run, isBusy, error } = useAction();
  const own = Number(joins(sale));
  const existing = activity?.sessions ?? [];
  const countMax = Math.max(1, copiesMax(sale, existing.filter(isUnclosed).length));
  const [openings, setOpenings] = useState(() => openingsOf(sale, 'day', Math.min(2, countMax), Date.now(), existing));
  const [title, setTitle] = useState(sale.title);
  const [isOneEach, setOneEach] = useState(activity?.oneSessionPerBuyer ?? false);
  const [units, setUnits] = useState<Units | ''>('');
  const exclusions = useKeptExclusions(sale.id);
  const [wasTried, setTried] = useState(false);
  const errors = openingErrors(sale, openings, isOneEach, Date.now(), existing);
  const create = async (): Promise<void> => {
    setTried(true);
    if (title.trim() === '' || units === '' || errors.some(Boolean)) return;
    const body = { units, ...membersOf(sale, openings), ...exclusions.fields };
    const response = await (activity
      ? run('addSessions', { path: { id: activity.id }, body })
      : run('createActivity', { body: { title: title.trim(), oneSessionPerBuyer: isOneEach, ...body } }));
    if (!response.ok) return;
    onClose();
    say(t.created(openings.length + own));
    if (!activity && !joins(sale)) location.hash = addressOf('sales', [response.value.sessions[0]!.saleId]);
  };
  return (
    <DialogForm
      title={activity ? t.add : t.repeat}
      action={t.create(openings.length + own)}
      onSend={create}
      isBusy={isBusy}
      error={error}
      onClose={onClose}
    >
      <p>{joins(sale) ? t.joins(timeText(sale.opensAt, language)) : activity ? t.addHint : t.isModel}</p>
      {(sale.audience || sale.items.some(({ kind }) => kind === 'voucher')) && <p class="notice warn">{t.notCopied}</p>}
      {!activity && (
        <Input
          label={t.name}
          name="title"
          maxLength={500}
          value={title}
          error={wasTried && title.trim() === '' ? t.noName : null}
          onText={setTitle}
        />
      )}
      <StockChoice sale={sale} units={units} isMissing={wasTried && units === ''} onChoose={setUnits} />
      <Openings
        openings={openings}
        errors={wasTried ? errors : []}
        own={own}
        countMax={countMax}
        onChange={setOpenings}
        onRepeat={(rhythm, count) => setOpenings(openingsOf(sale, rhythm, count, Date.now(), existing))}
      />
      {!activity && <OneEach isChecked={isOneEach} onChange={setOneEach} />}
      {exclusions.boxes}
    </DialogForm>
  );
}

interface OpeningsProps {
  openings: readonly string[];
  errors: readonly (OpeningError | null)[];
  /** 1 if the sale itself is the first session, otherwise 0. */
  own: number;
  countMax: number;
  onChange: (openings: string[]) => void;
  onRepeat: (rhythm: Rhythm, count: number) => void;
}

function Openings({ openings, errors, own, countMax, onChange, onRepeat }: OpeningsProps): JSX.Element {
  const t = useSessionTexts();
  const [rhythm, setRhythm] = useState<Rhythm>('day');
  const repeat = (chosen: Rhythm, count: number): void => {
    setRhythm(chosen);
    onRepeat(chosen, count);
  };
  const rhythms = keysOf(t.rhythms).map((one) => [one, t.rhythms[one]] as const);
  const counts = Array.from({ length: countMax }, (_, at) => [at + 1, at + 1 + own] as const);
  return (
    <>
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
          error={errors[index] ? t.errors[errors[index]] : null}
          onText={(text) => onChange(openings.map((other, at) => (at === index ? text : other)))}
        />
      ))}
    </>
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
  const left = t.stockHints[sale.activityId ? 'added' : joins(sale) ? 'draft' : 'left'];
  const hints = { '': null, left, planned: t.stockHints.planned };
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

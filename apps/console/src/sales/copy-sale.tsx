import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Select } from '../parts/field.js';
import { Submit } from '../parts/form.js';
import { say } from '../parts/toast.js';
import { useFreshQuery, type QueryResult } from '../parts/use-query.js';
import { useConsequenceTexts } from './consequences/consequences-texts.js';
import { Counting } from './consequences/counting.js';
import { totalOf } from './consequences/units-left.js';
import { useKeptExclusions } from './entrants/exclusion-choices.js';
import { keepWarnings } from './sale-warnings.js';
import { useSalesTexts } from './sales-texts.js';
import { Times } from './terms/sale-fields.js';
import { emptyForm, errorsIn, fieldsOf, formErrors } from './terms/sale-form.js';
import { paymentHoursOf, type FormValues } from './terms/terms.js';
import { withUsualTimes } from './terms/usual-times.js';

interface Props extends Pick<PageProps, 'place'> {
  sale: Pick<Schemas['Sale'], 'id' | 'title' | 'state' | 'mode' | 'paymentWindowSeconds' | 'waitlistUntil'>;
}

const choices = ['left', 'planned'] as const;
type Choice = (typeof choices)[number];

/** Makes a new draft of an earlier sale. It asks for the new times, and starts from the units that are left. */
export function CopySale(props: Props): JSX.Element {
  const t = useSalesTexts();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button onClick={() => setOpen(true)}>{t.copy}</button>
      {isOpen && <CopyDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

function CopyDialog({ sale, place, onClose }: Props & { onClose: () => void }): JSX.Element {
  const t = useSalesTexts();
  const { run, isBusy, error } = useAction();
  const { unknownLeft, stillRuns, waitlistRuns, endWaitlistFirst } = useConsequenceTexts();
  const counted = useFreshQuery('getSaleUnits', { path: { id: sale.id } });
  const isPurged = counted.error?.reason === 'units-purged';
  const hasStock = !['DRAFT', 'SUBMITTED', 'REJECTED'].includes(sale.state);
  const [choice, setChoice] = useState<Choice>('left');
  const [times, setTimes] = useState<FormValues>({
    ...emptyForm,
    title: sale.title,
    mode: sale.mode,
    paymentHours: paymentHoursOf(sale),
  });
  const [endsWaitlist, setEndsWaitlist] = useState(false);
  const exclusions = useKeptExclusions(sale.id);
  const [wasTried, setTried] = useState(false);
  const errors = errorsIn('details', formErrors(times, Date.now()));
  const copy = async (): Promise<void> => {
    setTried(true);
    if (Object.keys(errors).length > 0) return;
    const { opensAt, entriesCloseAt, closesAt } = fieldsOf(times);
    const units: Choice = isPurged ? 'planned' : choice;
    const body = { opensAt, closesAt, ...(hasStock && { units }), ...(entriesCloseAt && { entriesCloseAt }) };
    if (endsWaitlist && sale.waitlistUntil && !(await run('closeSale', { path: { id: sale.id } })).ok) return;
    setEndsWaitlist(false);
    const response = keepWarnings(
      await run('copySale', { path: { id: sale.id }, body: { ...body, ...exclusions.fields } }),
    );
    if (!response.ok) return;
    onClose();
    say(t.copied);
    place.go([response.value.id]);
  };
  return (
    <Dialog title={t.copyTitle(sale.title)} onClose={onClose}>
      <p>{t.copyHint}</p>
      <Times
        values={times}
        errors={wasTried ? errors : {}}
        onChange={(next) => setTimes(withUsualTimes(times, next))}
      />
      {isPurged ? (
        <p class="notice warn">{unknownLeft}</p>
      ) : (
        hasStock && <UnitsChoice counted={counted} choice={choice} onChoose={setChoice} />
      )}
      {choice === 'left' && ['APPROVED', 'ARMED', 'OPEN', 'PAUSED'].includes(sale.state) && (
        <p class="notice warn">{stillRuns}</p>
      )}
      {sale.waitlistUntil && (
        <>
          <p class="notice warn">{waitlistRuns}</p>
          <label class="check">
            <input type="checkbox" checked={endsWaitlist} onChange={() => setEndsWaitlist(!endsWaitlist)} />
            <span>{endWaitlistFirst}</span>
          </label>
        </>
      )}
      {exclusions.boxes}
      <Submit action={t.copy} onClick={copy} isBusy={isBusy} error={error} />
    </Dialog>
  );
}

interface ChoiceProps {
  counted: QueryResult<Schemas['SaleUnits']>;
  choice: Choice;
  onChoose: (choice: Choice) => void;
}

function UnitsChoice({ counted: { value, ...query }, choice, onChoose }: ChoiceProps): JSX.Element | null {
  const t = useConsequenceTexts();
  if (!value) return <Counting {...query} />;
  return (
    <Select
      label={t.copyUnits}
      hint={`${t.taken(totalOf(value, 'sold'), totalOf(value, 'held'))} ${choice === 'left' ? t.noWaves : ''}`}
      options={choices.map((one) => [one, t.choices[one](totalOf(value, one))])}
      value={choice}
      onChoose={onChoose}
    />
  );
}

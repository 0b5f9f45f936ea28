import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Submit } from '../parts/form.js';
import { say } from '../parts/toast.js';
import { keepWarnings } from './sale-warnings.js';
import { useSalesTexts } from './sales-texts.js';
import { Times } from './terms/sale-fields.js';
import { emptyForm, fieldsOf, formErrors } from './terms/sale-form.js';
import { paymentHoursOf } from './terms/terms.js';
import { withUsualTimes } from './terms/usual-times.js';

interface Props extends Pick<PageProps, 'place'> {
  sale: Pick<Schemas['Sale'], 'id' | 'title' | 'mode' | 'paymentWindowSeconds'>;
}

/** Makes a new draft of an earlier sale. It asks only for the new times. */
export function CopySale({ sale, place }: Props): JSX.Element {
  const t = useSalesTexts();
  const { run, isBusy, error } = useAction();
  const [isOpen, setOpen] = useState(false);
  const [times, setTimes] = useState({
    ...emptyForm,
    title: sale.title,
    mode: sale.mode,
    paymentHours: paymentHoursOf(sale),
  });
  const [wasTried, setTried] = useState(false);
  const errors = formErrors(times, Date.now());
  const copy = async (): Promise<void> => {
    setTried(true);
    if (Object.keys(errors).length > 0) return;
    const { opensAt, entriesCloseAt, closesAt } = fieldsOf(times);
    const body = { opensAt, closesAt, ...(entriesCloseAt && { entriesCloseAt }) };
    const response = keepWarnings(await run('copySale', { path: { id: sale.id }, body }));
    if (!response.ok) return;
    setOpen(false);
    say(t.copied);
    place.go([response.value.id]);
  };
  return (
    <>
      <button onClick={() => setOpen(true)}>{t.copy}</button>
      {isOpen && (
        <Dialog title={t.copyTitle(sale.title)} onClose={() => setOpen(false)}>
          <p>{t.copyHint}</p>
          <Times
            values={times}
            errors={wasTried ? errors : {}}
            onChange={(next) => setTimes(withUsualTimes(times, next))}
          />
          <Submit action={t.copy} onClick={copy} isBusy={isBusy} error={error} />
        </Dialog>
      )}
    </>
  );
}

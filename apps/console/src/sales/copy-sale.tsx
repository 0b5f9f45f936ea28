import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { Dialog } from '../parts/confirm.js';
import { Submit } from '../parts/form.js';
import { isoOf } from '../parts/local-time.js';
import { say } from '../parts/notice.js';
import { keepWarnings } from './sale-warnings.js';
import { useSalesTexts } from './sales.texts.js';
import { Times } from './terms/sale-fields.js';
import { emptyForm, formFaults } from './terms/sale-form.js';

interface Props extends Pick<PageProps, 'place'> {
  sale: Pick<Schemas['Sale'], 'id' | 'title'>;
}

/** Makes a new draft of an earlier sale. It asks only for the new times. */
export function CopySale({ sale, place }: Props): JSX.Element {
  const t = useSalesTexts();
  const { run, isBusy, fault } = useAction();
  const [isOpen, setOpen] = useState(false);
  const [times, setTimes] = useState(emptyForm);
  const [wasTried, setTried] = useState(false);
  const { opensAt, closesAt } = formFaults(times, Date.now());
  const copy = async (): Promise<void> => {
    setTried(true);
    if (opensAt || closesAt) return;
    const body = { opensAt: isoOf(times.opensAt), closesAt: isoOf(times.closesAt) };
    const answer = keepWarnings(await run('copySale', { path: { id: sale.id }, body }));
    if (!answer.ok) return;
    setOpen(false);
    say(t.copied);
    place.go([answer.value.id]);
  };
  return (
    <>
      <button onClick={() => setOpen(true)}>{t.copy}</button>
      {isOpen && (
        <Dialog title={t.copyTitle(sale.title)} onClose={() => setOpen(false)}>
          <p>{t.copyHint}</p>
          <Times values={times} faults={wasTried ? { opensAt, closesAt } : {}} onChange={setTimes} />
          <Submit action={t.copy} onClick={copy} {...{ isBusy, fault }} />
        </Dialog>
      )}
    </>
  );
}

import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Input } from '../parts/field.js';
import { List } from '../parts/list.js';
import { setSwitch } from '../parts/set-switch.js';
import { Time } from '../parts/values.js';
import { Facts } from '../parts/facts.js';
import { useSettingsTexts } from './settings-texts.js';

/** The waiting lines of all sales, and the pace that they share. */
export function SaleQueueSettings(): JSX.Element {
  const t = useSettingsTexts();
  const { value, error, reload } = useQuery('listLines', {}, { everyMs: 2_000 });
  return (
    <>
      <ErrorMessage error={error} onRetry={reload} />
      {value && (
        <>
          <Facts
            rows={[
              [t.calling, value.calling ? t.isCalling : <span class="chip bad">{t.isStopped}</span>],
              [t.pace, value.reservationsPerSecond === null ? t.noLimit : t.perSecond(value.reservationsPerSecond)],
            ]}
          />
          <Controls lines={value} />
          <List
            title={t.lines}
            rows={value.items}
            empty={<Empty>{t.noLines}</Empty>}
            idOf={({ saleId }) => saleId}
            columns={[
              { title: t.sale, show: ({ saleId, title }) => title ?? saleId },
              { title: t.state, show: ({ state }) => t.states[state] },
              { title: t.waiting, show: ({ waiting }) => waiting.toLocaleString(), isNumber: true },
              { title: t.served, show: ({ counter }) => counter.toLocaleString(), isNumber: true },
              { title: t.left, show: ({ unitsLeft }) => unitsLeft.toLocaleString(), isNumber: true },
              { title: t.still, show: ({ stillSince }) => stillSince && <Time iso={stillSince} withSeconds /> },
            ]}
          />
        </>
      )}
    </>
  );
}

/** Both are switches, which also have their place in the list of switches. */
function Controls({ lines }: { lines: Schemas['Lines'] }): JSX.Element {
  const t = useSettingsTexts();
  const { run } = useAction();
  const [pace, setPace] = useState('0');
  const waiting = lines.items.reduce((sum, line) => sum + line.waiting, 0);
  return (
    <div class="row">
      {lines.calling ? (
        <Confirm
          title={t.stopTitle}
          action={t.stop}
          isDangerous
          onConfirm={() => setSwitch(run, 'line.calling', false)}
        >
          <p>{t.stopEffect(waiting)}</p>
        </Confirm>
      ) : (
        <button class="primary" onClick={() => void setSwitch(run, 'line.calling', true)}>
          {t.go}
        </button>
      )}
      <Confirm
        title={t.paceAction}
        action={t.paceAction}
        onConfirm={() => setSwitch(run, 'line.reservations-per-second', Number(pace))}
      >
        <Input label={t.pace} hint={t.paceHint} type="number" min={0} value={pace} onText={setPace} />
      </Confirm>
    </div>
  );
}

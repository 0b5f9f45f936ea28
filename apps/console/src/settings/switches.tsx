import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { RowOf } from '../frame/api.js';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { Form } from '../parts/form.js';
import { say } from '../parts/toast.js';
import { ErrorMessage } from '../parts/error-message.js';
import { ListSection } from '../sections/list-section.js';
import { useSettingsTexts } from './settings-texts.js';

type Switch = RowOf<'listSwitches'>;

export function Switches({ place }: PageProps): JSX.Element {
  const t = useSettingsTexts();
  const shown = (value: boolean | number): string =>
    typeof value === 'number' ? value.toLocaleString() : value ? t.on : t.off;
  return (
    <ListSection
      title={t.switches}
      operation="listSwitches"
      query={{ limit: 100 }}
      place={place}
      empty={t.switches}
      idOf={({ name }) => name}
      columns={[
        {
          title: t.name,
          show: ({ name, meaning }) => (
            <span lang="en">
              <b>{name}</b>
              <br />
              <small>{meaning}</small>
            </span>
          ),
        },
        {
          title: t.value,
          show: (one) => <SwitchValue key={String(one.value)} one={one} shown={shown} />,
          isNumber: true,
        },
        { title: t.usual, show: (one) => shown(one.default), isNumber: true },
        { title: t.changedBy, show: ({ changedBy }) => changedBy },
      ]}
    />
  );
}

/** Changes a switch at once. The notice can undo it. */
function SwitchValue({ one, shown }: { one: Switch; shown: (value: boolean | number) => string }): JSX.Element {
  const t = useSettingsTexts();
  const { run, isBusy, error } = useAction();
  const [typed, setTyped] = useState(String(one.value));
  const { name, value, min = 0, max = 0 } = one;
  const set = async (next: boolean | number): Promise<void> => {
    const send = (to: boolean | number) => run('setSwitch', { path: { name }, body: { value: to } });
    if ((await send(next)).ok) say(t.isNow(name, shown(next)), { undo: () => send(value) });
  };
  if (typeof value === 'boolean')
    return (
      <span class="switch-value">
        <button
          aria-pressed={value}
          aria-label={`${name}: ${shown(value)}`}
          aria-busy={isBusy}
          onClick={() => void set(!value)}
        >
          {shown(value)}
        </button>
        <ErrorMessage error={error} />
      </span>
    );
  return (
    <Form class="switch-value" onSend={() => set(Number(typed))}>
      <input
        type="number"
        aria-label={name}
        title={t.bounds(min, max)}
        min={min}
        max={max}
        required
        value={typed}
        onInput={({ currentTarget }) => setTyped(currentTarget.value)}
      />
      {typed !== String(value) && <button aria-busy={isBusy}>{t.save}</button>}
      <ErrorMessage error={error} />
    </Form>
  );
}

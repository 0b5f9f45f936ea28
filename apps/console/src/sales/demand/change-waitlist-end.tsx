import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Confirm } from '../../parts/confirm.js';
import { Input } from '../../parts/field.js';
import { isoOf, localTime } from '../../parts/local-time.js';
import { useDemandTexts } from './demand-texts.js';

/** Moves the end of a running waitlist. Before the close, it's a field of the editor. */
export function ChangeWaitlistEnd({ sale }: { sale: Schemas['Sale'] }): JSX.Element {
  const t = useDemandTexts();
  const [typed, setTyped] = useState<string | null>(null);
  const current = sale.waitlistEndsAt ?? sale.waitlistUntil;
  // The field rejects a time with seconds.
  const value = typed ?? (current ? localTime(current).slice(0, 16) : '');
  return (
    <Confirm
      title={t.changeEndTitle}
      action={t.changeEnd}
      onConfirm={(run) =>
        run('updateSale', { path: { id: sale.id }, query: {}, body: { waitlistEndsAt: isoOf(value) } })
      }
      done={t.endChanged}
    >
      <Input type="datetime-local" required label={t.endsAt} hint={t.changeEndHint} value={value} onText={setTyped} />
    </Confirm>
  );
}

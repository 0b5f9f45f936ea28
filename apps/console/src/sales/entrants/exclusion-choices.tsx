import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useQuery } from '../../parts/use-query.js';
import { useEntrantsTexts } from './entrants-texts.js';

/** The fields that a request gets from some checkboxes, and the checkboxes themselves. */
interface Choices<Fields> {
  fields: Fields;
  boxes: JSX.Element;
}

/** Whether a new exclusion cancels unpaid orders and reaches later sessions. Both start ticked. */
export function useReach(saleId: string, unpaidOrders = 0): Choices<{ cancelUnpaid: boolean; laterSessions?: true }> {
  const t = useEntrantsTexts();
  const [cancelUnpaid, setCancelUnpaid] = useState(true);
  const [laterSessions, setLaterSessions] = useState(true);
  const isSession = Boolean(useQuery('getAdminSale', { path: { id: saleId } }).value?.activityId);
  return {
    fields: { cancelUnpaid, ...(isSession && laterSessions && { laterSessions }) },
    boxes: (
      <>
        <Tick name="cancelUnpaid" label={t.cancelUnpaid(unpaidOrders)} isOn={cancelUnpaid} onChange={setCancelUnpaid} />
        {isSession && (
          <Tick name="laterSessions" label={t.laterSessions} isOn={laterSessions} onChange={setLaterSessions} />
        )}
      </>
    ),
  };
}

/** Whether a copy keeps the sale's exclusions. It does by default, and a sale that never had any doesn't ask. */
export function useKeptExclusions(saleId: string): Choices<{ keepExclusions: boolean }> {
  const t = useEntrantsTexts();
  const [isOn, setOn] = useState(true);
  const { value, error } = useQuery('listExclusions', { query: { saleId, limit: 1 } });
  const isAsked = error !== null || Boolean(value?.items.length);
  return {
    fields: { keepExclusions: isOn },
    boxes: <>{isAsked && <Tick name="keepExclusions" label={t.keepExclusions} isOn={isOn} onChange={setOn} />}</>,
  };
}

interface TickProps {
  name: string;
  label: string;
  isOn: boolean;
  onChange: (isOn: boolean) => void;
}

function Tick({ name, label, isOn, onChange }: TickProps): JSX.Element {
  return (
    <label class="tick">
      <input type="checkbox" name={name} checked={isOn} onChange={() => onChange(!isOn)} />
      {label}
    </label>
  );
}

import {
  declareBuyerWithdrawal,
  orderNumber,
  refusalText,
  type Client,
  type Order,
  type ReservationItem,
  type Schemas,
} from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { useBuyerWithdrawalTexts } from './buyer-withdrawal-texts.js';

interface Props {
  order: Order;
  client: Client;
  withdrawable: readonly ReservationItem[];
  onSent: (response: Schemas['BuyerWithdrawals']) => void;
  onKeep: () => void;
}

export const titleIn = ({ items }: Order, itemId: string): string =>
  items.find((item) => item.itemId === itemId)?.title ?? itemId;

/**
 * The second step of a withdrawal: the buyer sees who withdraws from what, and where its confirmation goes. All units
 * are chosen at first.
 */
export function BuyerWithdrawalForm({ order, client, withdrawable, onSent, onKeep }: Props): JSX.Element {
  const t = useBuyerWithdrawalTexts();
  const { language } = useWords();
  const account = useFirstViewPart(client, '/v1/me')?.accountId;
  const messages = useFirstViewPart(client, '/v1/me/messages');
  const [chosen, setChosen] = useState<Record<string, number>>({});
  const [reason, setReason] = useState('');
  const [isSending, setSending] = useState(false);
  const [error, setError] = useState<string | null>(null);
  const unitsOf = ({ itemId, quantity }: ReservationItem): number => Math.min(chosen[itemId] ?? quantity, quantity);
  const send = async (): Promise<void> => {
    const items = withdrawable.map((item) => ({ ...item, quantity: unitsOf(item) })).filter((one) => one.quantity > 0);
    if (items.length === 0) return setError(t.noUnits);
    const line = reason.replaceAll(/\p{Cc}/gu, ' ').trim();
    setSending(true);
    const isAll = withdrawable.every((item) => unitsOf(item) === item.quantity);
    const response = await declareBuyerWithdrawal(client, order.id, {
      ...(!isAll && { items }),
      ...(line && { reason: line }),
    });
    setSending(false);
    return response.ok ? onSent(response.value) : setError(refusalText(response, language));
  };
  const onSubmit = (event: Event): void => {
    event.preventDefault();
    if (!isSending) void send();
  };
  return (
    <form onSubmit={onSubmit}>
      <h3 tabIndex={-1}>{t.title(orderNumber(order.id).replaceAll('-', '\u2011'))}</h3>
      {account && <p class="when">{t.account(account)}</p>}
      <fieldset>
        <legend>{t.units}</legend>
        {withdrawable.map((item) => (
          <Units
            key={item.itemId}
            title={titleIn(order, item.itemId)}
            max={item.quantity}
            units={unitsOf(item)}
            onChange={(units) => setChosen({ ...chosen, [item.itemId]: units })}
          />
        ))}
      </fieldset>
      <label class="reason">
        <span>{t.reason}</span>
        <input maxLength={500} value={reason} onInput={({ currentTarget }) => setReason(currentTarget.value)} />
      </label>
      {messages && <p class="receipt-to">{messages.byMail ? t.byMail(messages.mailAddress ?? null) : t.noMail}</p>}
      <small>{t.hint}</small>
      {error && (
        <p class="fault" role="alert">
          {error}
        </p>
      )}
      <div class="row">
        <button class="primary" aria-disabled={isSending}>
          {isSending ? t.confirming : t.confirm}
        </button>
        <button type="button" class="link" onClick={onKeep}>
          {t.keep}
        </button>
      </div>
    </form>
  );
}

interface UnitsProps {
  title: string;
  max: number;
  units: number;
  onChange: (units: number) => void;
}

const Units = ({ title, max, units, onChange }: UnitsProps): JSX.Element => (
  <label>
    <select value={units} onChange={({ currentTarget }) => onChange(Number(currentTarget.value))}>
      {Array.from({ length: max + 1 }, (_, count) => (
        <option key={count} value={count}>
          {count}
        </option>
      ))}
    </select>
    <span dir="auto">{title}</span>
  </label>
);

interface Loaded {
  '/v1/me': Schemas['Me'];
  '/v1/me/messages': Schemas['MessageSettings'];
}

/** Null until the gateway has responded. A withdrawal never waits for it. */
function useFirstViewPart<Path extends keyof Loaded>(client: Client, path: Path): Loaded[Path] | null {
  const [value, setValue] = useState<Loaded[Path] | null>(null);
  useEffect(() => {
    void client.request<Loaded[Path]>(path).then((response) => response.ok && setValue(response.value));
  }, [client, path]);
  return value;
}

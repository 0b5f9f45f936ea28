import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { Empty } from '../parts/empty.js';
import { Secret } from '../parts/secret.js';
import { timeText, useLanguage } from '../parts/values.js';
import { Filters } from '../sections/filters.js';
import { connectionsMax, type NewSecret } from './connection.js';
import { useConnectionTexts } from './connections-texts.js';

/** Whose connections the page shows. An operator names the merchant. */
export const merchantIn = ({ me, place }: PageProps): string | undefined =>
  (may(me, 'createSale') ? me.merchantId : place.query['merchantId']) ?? undefined;

/** What the form of a webhook or partner gets. */
export interface FormProps<Row> {
  merchantId: string;
  /** Null: a new one. */
  saved: Row | null;
  /** The names that a new one cannot have. */
  taken: readonly string[];
  onSecret: (secret: NewSecret) => void;
  onClose: () => void;
}

export interface CardProps<Row> {
  row: Row;
  /** Whether it belongs to the person who looks at it. */
  isOwn: boolean;
  onEdit: () => void;
  onSecret: (secret: NewSecret) => void;
}

interface Props<Row> extends PageProps {
  /** Absent while they load. */
  rows: readonly Row[] | undefined;
  texts: { add: string; none: string; noneNext: string };
  card: (props: CardProps<Row>) => JSX.Element;
  form: (props: FormProps<Row>) => JSX.Element;
  children: ComponentChildren;
}

/** The webhooks or the partners of a merchant, with their form and their new secrets. */
export function ConnectionList<Row extends { name: string; merchantId: string }>(props: Props<Row>): JSX.Element {
  const { me, place, rows, texts, card: Card, form: Form, children } = props;
  const t = useConnectionTexts();
  const language = useLanguage();
  const [open, setOpen] = useState<Pick<FormProps<Row>, 'merchantId' | 'saved'> | null>(null);
  const [secrets, setSecrets] = useState<readonly NewSecret[]>([]);
  const merchantId = merchantIn(props);
  const onSecret = (secret: NewSecret): void =>
    setSecrets((last) => [secret, ...last.filter(({ name }) => name !== secret.name)]);
  const addButton = merchantId !== undefined && (
    <button class="primary" name="add" onClick={() => setOpen({ merchantId, saved: null })}>
      {texts.add}
    </button>
  );
  return (
    <>
      {!may(me, 'createSale') && <Filters rows={[{ name: 'merchantId', label: t.merchant }]} place={place} />}
      {children}
      {secrets.map((one) => (
        <Secret
          key={one.secret}
          title={t.secretOf(one.name)}
          secret={one.secret}
          texts={t}
          onDone={() => setSecrets(secrets.filter((other) => other !== one))}
        >
          {t.once} {one.untilAt && t.oldUntil(timeText(one.untilAt, language))}
        </Secret>
      ))}
      {rows?.length === 0 && <Empty next={texts.noneNext}>{texts.none}</Empty>}
      {rows?.map((row) => (
        <Card
          key={`${row.merchantId} ${row.name}`}
          row={row}
          onSecret={onSecret}
          isOwn={row.merchantId === me.merchantId}
          onEdit={() => setOpen({ merchantId: row.merchantId, saved: row })}
        />
      ))}
      {rows && addButton && (
        <div class={rows.length === 0 ? 'row first-connection' : 'row'}>
          {rows.length < connectionsMax ? addButton : <p>{t.full(connectionsMax)}</p>}
        </div>
      )}
      {open && (
        <Form {...open} taken={rows?.map(({ name }) => name) ?? []} onSecret={onSecret} onClose={() => setOpen(null)} />
      )}
    </>
  );
}

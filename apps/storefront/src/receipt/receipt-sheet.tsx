import {
  chargeRows,
  formatMoney,
  moneyTexts,
  orderNumber,
  paymentRows,
  type Money,
  type Schemas,
} from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useWords } from '../texts/words.js';
import { useReceiptTexts } from './receipt-texts.js';

export interface SheetProps {
  receipt: Schemas['Receipt'];
}

/** As the buyer's region writes it. */
const dayText = (time: string, language: string): string =>
  new Date(time).toLocaleDateString(navigator.languages.find((one) => one.startsWith(language)) ?? language, {
    dateStyle: 'long',
  });
const rateText = (rate: number, language: string): string =>
  (rate / 100).toLocaleString(language, { style: 'percent', maximumFractionDigits: 3 });

/** What is printed. */
export function ReceiptSheet({ receipt }: SheetProps): JSX.Element {
  const t = useReceiptTexts();
  const { language } = useWords();
  const facts = [
    [t.order, orderNumber(receipt.orderId)],
    [t.reference, receipt.reference],
    [t.paidOn, dayText(receipt.paidAt, language)],
    [t.sale, receipt.saleTitle],
  ];
  return (
    <article>
      <h2 id="title">{t.title}</h2>
      <div class="parties">
        {receipt.seller && <Seller {...receipt.seller} />}
        <dl>
          {facts.map(
            ([name, value]) =>
              value && (
                <div key={name}>
                  <dt>{name}</dt>
                  <dd>
                    <bdi>{value}</bdi>
                  </dd>
                </div>
              ),
          )}
        </dl>
      </div>
      <Lines receipt={receipt} />
      {receipt.tax && <TaxTable rows={receipt.tax} receipt={receipt} />}
      <p class="note">{t.noInvoice}</p>
    </article>
  );
}

function Seller({ name, legalName = name, address = [], taxNumber }: Schemas['Seller']): JSX.Element {
  const t = useReceiptTexts();
  const lines = [
    ...(legalName === name ? [] : [legalName]),
    ...address,
    ...(taxNumber ? [t.taxNumber(taxNumber)] : []),
  ];
  return (
    <address>
      <b>
        <bdi>{name}</bdi>
      </b>
      {lines.map((line, at) => (
        <span key={at}>
          <bdi>{line}</bdi>
        </span>
      ))}
    </address>
  );
}

function Lines({ receipt }: SheetProps): JSX.Element {
  const { items, amount, refunds, chargebacks = [], kept, chargeTaxRates = [] } = receipt;
  const t = useReceiptTexts();
  const { language } = useWords();
  const taxText = (rate: number | undefined) => rate !== undefined && t.taxAt(rateText(rate, language));
  const unitsText = ({ itemId, quantity }: { itemId: string; quantity: number }): string =>
    `${quantity} × ${items.find((item) => item.itemId === itemId)?.title ?? itemId}`;
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{t.item}</th>
          <th scope="col">{t.amount}</th>
        </tr>
      </thead>
      <tbody>
        {items.map(({ itemId, title, quantity, price, taxRate }) => (
          <Line
            key={itemId}
            amount={{ ...price, amount: price.amount * quantity }}
            notes={[`${quantity} × ${formatMoney(price, language)}`, taxText(taxRate)]}
          >
            <bdi>{title}</bdi>
          </Line>
        ))}
        {chargeRows(receipt, language).map(({ kind, name, text }) => (
          <Line key={kind} amount={text} notes={chargeTaxRates.map((one) => one.kind === kind && taxText(one.rate))}>
            {name}
          </Line>
        ))}
        <Line amount={amount} isSum>
          {t.total}
        </Line>
        {paymentRows(receipt, language).map(({ kind, name, text }) => (
          <Line key={kind} amount={text}>
            {name}
          </Line>
        ))}
        {refunds.map((refund, at) => (
          <Line
            key={at}
            amount={refund.amount}
            sign="−"
            notes={[
              ...refund.items.map(unitsText),
              refund.shipping !== undefined && moneyTexts(language).charges.shipping.name,
            ]}
          >
            {refund.madeAt ? t.refund(dayText(refund.madeAt, language)) : t.refundWaits}
          </Line>
        ))}
        {chargebacks.map((chargeback, at) => (
          <Line key={`chargeback-${at}`} amount={chargeback.amount} sign="−">
            {t.chargeback(dayText(chargeback.madeAt, language))}
          </Line>
        ))}
        {refunds.length + chargebacks.length > 0 && (
          <Line amount={kept} isSum>
            {chargebacks.length > 0 ? t.netPaid : t.kept}
          </Line>
        )}
      </tbody>
    </table>
  );
}

interface LineProps {
  /** A text is shown as it is. */
  amount: Money | string;
  sign?: string;
  notes?: readonly (string | false)[];
  isSum?: boolean;
  children: ComponentChildren;
}

function Line({ amount, sign = '', notes = [], isSum = false, children }: LineProps): JSX.Element {
  const { language } = useWords();
  const note = notes.filter(Boolean).join(' · ');
  return (
    <tr class={isSum ? 'sum' : undefined}>
      <th scope="row">
        {children}
        {note && <small>{note}</small>}
      </th>
      <td>{typeof amount === 'string' ? amount : sign + formatMoney(amount, language)}</td>
    </tr>
  );
}

function TaxTable({ rows, receipt }: SheetProps & { rows: Schemas['Tax'] }): JSX.Element {
  const t = useReceiptTexts();
  const { language } = useWords();
  const countries = new Intl.DisplayNames(language, { type: 'region' });
  const nameOf = ({ rate, country }: Schemas['TaxRow']): string =>
    rate === null ? t.noRate : rateText(rate, language) + (country ? ` · ${countries.of(country)}` : '');
  const hasRefunds = rows.some(({ refunded }) => refunded.gross > 0);
  const parts = hasRefunds ? (['charged', 'refunded', 'kept'] as const) : (['charged'] as const);
  const { currency } = receipt.amount;
  // A chargeback lowers the tax as a refund does, but isn't one.
  const titles = receipt.chargebacks
    ? { charged: t.paid, refunded: t.returned, kept: t.netPaid }
    : { charged: t.paid, refunded: t.refunded, kept: t.kept };
  const names = ['net', 'tax', 'gross'] as const;
  return (
    <table class="tax">
      <caption>{t.taxTitle}</caption>
      <thead>
        <tr>
          {(['rate', ...names] as const).map((name) => (
            <th key={name} scope="col">
              {t[name]}
            </th>
          ))}
        </tr>
      </thead>
      {parts.map((part) => (
        <tbody key={part}>
          {hasRefunds && (
            <tr class="group">
              <th scope="rowgroup" colSpan={4}>
                {titles[part]}
              </th>
            </tr>
          )}
          {rows
            .filter((row) => part !== 'refunded' || row.refunded.gross > 0)
            .map((row) => (
              <tr key={nameOf(row)}>
                <th scope="row">{nameOf(row)}</th>
                {names.map((name) => (
                  <td key={name}>
                    {row.rate === null && name !== 'gross'
                      ? '–'
                      : formatMoney({ amount: row[part][name], currency }, language)}
                  </td>
                ))}
              </tr>
            ))}
        </tbody>
      ))}
    </table>
  );
}

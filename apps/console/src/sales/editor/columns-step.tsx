import { currencyDecimals } from '@floodgate/contracts/tables';
import type { JSX } from 'preact';
import { Field as Labelled, Input, Options, Select } from '../../parts/field.js';
import { fields, type Field } from '../../spreadsheet/columns.js';
import { encodings, type Encoding, type Sheet } from '../../spreadsheet/sheet.js';
import { withColumn, withSheet, type Assortment, type OpenedFile } from './assortment.js';
import { useEditorTexts } from './editor.texts.js';

const rowsShown = 6;
const rowsAboveMax = 20;
/** The currencies of most shops come first. */
const usualCurrencies = ['EUR', 'CNY', 'USD', 'GBP', 'CHF', 'JPY', 'HKD', 'PLN', 'SEK'];

interface Props {
  assortment: Assortment & { file: OpenedFile };
  onChange: (assortment: Assortment) => void;
  /** Reads the file again; null if it is not here any more, for example after a reload. */
  onEncoding: ((encoding: Encoding) => void) | null;
}

/** Shows the first rows of the file, with the meaning of each column above it. */
export function ColumnsStep(props: Props): JSX.Element {
  const { assortment, onChange } = props;
  const t = useEditorTexts();
  const { file } = assortment;
  const { header, book } = file;
  const { columns } = header;
  const sheet = book.sheets[file.sheet]!;
  const setFile = (change: Partial<OpenedFile>): void => onChange({ ...assortment, file: { ...file, ...change } });
  return (
    <>
      <p>{t.columnsHint}</p>
      <Preview {...{ sheet, file }} onField={(at, field) => setFile({ header: withColumn(header, at, field) })} />
      {columns.title === undefined && <p class="notice warn">{t.noTitle}</p>}
      {columns.price === undefined && <p class="notice warn">{t.noPrice}</p>}
      {columns.title !== undefined && columns.skuId === undefined && <p class="notice">{t.skuFromTitle}</p>}
      <div class="card settings">
        <ListSettings {...props} />
        <FileSettings {...props} />
      </div>
      {sheet.hidden.length > 0 && (
        <label class="check">
          <input
            type="checkbox"
            checked={file.withoutHidden}
            onChange={() => setFile({ withoutHidden: !file.withoutHidden })}
          />
          {t.withoutHidden(sheet.hidden.length)}
        </label>
      )}
    </>
  );
}

/** What the columns do not say. */
function ListSettings({ assortment, onChange }: Props): JSX.Element {
  const t = useEditorTexts();
  const { file, rules } = assortment;
  const setRules = (change: Partial<typeof rules>): void => onChange({ ...assortment, rules: { ...rules, ...change } });
  return (
    <>
      <Labelled label={t.currency}>
        <CurrencySelect value={rules.currency} onChoose={(currency) => setRules({ currency })} />
      </Labelled>
      {file.header.columns.quota === undefined && (
        <Input
          label={t.unitsForAll}
          hint={t.unitsForAllHint}
          type="number"
          min="1"
          name="quota"
          value={rules.quota ?? ''}
          onText={(text) => setRules({ quota: Number(text) > 0 ? Math.floor(Number(text)) : null })}
        />
      )}
    </>
  );
}

/** Where the table is, for files that are unlike most others. */
function FileSettings({ assortment, onChange, onEncoding }: Props): JSX.Element {
  const t = useEditorTexts();
  const { file } = assortment;
  const { book, header, sheet } = file;
  return (
    <>
      {book.sheets.length > 1 && (
        <Select
          label={t.sheet}
          options={book.sheets.map(({ name }, at) => [at, name])}
          value={sheet}
          onChoose={(at) => onChange(withSheet(assortment, at))}
        />
      )}
      <Select
        label={t.headings}
        options={book.sheets[sheet]!.rows.slice(0, rowsAboveMax).map(({ number }, at) => [at, number])}
        value={header.at}
        onChoose={(at) => onChange({ ...assortment, file: { ...file, header: { ...header, at } } })}
      />
      {book.encoding && book.encoding !== 'utf-8' && onEncoding && (
        <Select
          label={t.encoding}
          hint={t.encodingHint}
          options={encodings.map((encoding) => [encoding, encoding])}
          value={book.encoding}
          onChoose={onEncoding}
        />
      )}
    </>
  );
}

interface PreviewProps {
  sheet: Sheet;
  file: OpenedFile;
  onField: (column: number, field: Field | '') => void;
}

function Preview({ sheet, file: { header }, onField }: PreviewProps): JSX.Element {
  const t = useEditorTexts();
  const shown = sheet.rows.slice(header.at + 1, header.at + 1 + rowsShown);
  const heads = sheet.rows[header.at]?.cells ?? [];
  const width = Math.max(heads.length, ...shown.map(({ cells }) => cells.length));
  const all = Array.from({ length: width }, (_, column) => column);
  const used = all.filter((column) => [heads, ...shown.map(({ cells }) => cells)].some((cells) => cells[column]));
  const fieldOf = (column: number): Field | undefined => fields.find((field) => header.columns[field] === column);
  const nameOf = (column: number): string => String(heads[column] || t.column(column + 1));
  return (
    <div class="scroll" tabIndex={0} role="region" aria-label={t.steps.columns}>
      <table class="preview">
        <thead>
          <tr>
            {used.map((column) => (
              <th key={column} class={fieldOf(column) ? 'used' : ''}>
                <select
                  aria-label={t.meaning(nameOf(column))}
                  value={fieldOf(column) ?? ''}
                  onChange={(event) => onField(column, event.currentTarget.value as Field | '')}
                >
                  <option value="">{t.notUsed}</option>
                  <Options of={fields.map((field) => [field, t.fields[field]])} />
                </select>
                <span>{nameOf(column)}</span>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map(({ number, cells }) => (
            <tr key={number}>
              {used.map((column) => (
                <td key={column} class={fieldOf(column) ? 'used' : ''}>
                  {cells[column]}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface CurrencyProps {
  value: string | null;
  onChoose: (currency: string | null) => void;
}

export function CurrencySelect({ value, onChoose, ...field }: CurrencyProps): JSX.Element {
  const t = useEditorTexts();
  const others = [...currencyDecimals.keys()].filter((code) => !usualCurrencies.includes(code)).toSorted();
  return (
    <select {...field} value={value ?? ''} onChange={(event) => onChoose(event.currentTarget.value || null)}>
      <Options of={[['', t.chooseCurrency], ...[...usualCurrencies, ...others].map((code) => [code, code] as const)]} />
    </select>
  );
}

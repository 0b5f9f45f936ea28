import type { JSX } from 'preact';
import { Field, Input } from '../../parts/field.js';
import { localTime } from '../../parts/local-time.js';
import { useLanguage } from '../../parts/values.js';
import { PictureField } from '../../pictures/picture-field.js';
import { useFaultTexts } from '../editor/fault.texts.js';
import { AudienceField } from './audience-field.js';
import { useFixed } from './fixed-fields.js';
import { lengthText } from './length-text.js';
import { fieldNames, type FormFaults } from './sale-form.js';
import { ShippingFields } from './shipping-fields.js';
import { formFields, type FieldName, type FormValues } from './terms.js';
import { useTermTexts, type FieldTexts } from './terms.texts.js';

interface Props {
  values: FormValues;
  /** Shown only after somebody wanted to save. */
  faults: FormFaults;
  onChange: (values: FormValues) => void;
}

const hourMs = 3_600_000;

/** `GMT+1, Europe/Berlin`: the zone in which people read and type times here. */
function zoneText(language: string): string {
  const parts = new Intl.DateTimeFormat(language, { timeZoneName: 'shortOffset' }).formatToParts(new Date());
  const offset = parts.find(({ type }) => type === 'timeZoneName')?.value ?? '';
  return [offset, Intl.DateTimeFormat().resolvedOptions().timeZone.replaceAll('_', ' ')].filter(Boolean).join(', ');
}

/** The title, times, limits and pictures of a sale. */
export function SaleFields({ isNew = true, ...props }: Props & { isNew?: boolean }): JSX.Element {
  const t = useTermTexts();
  const names = fieldNames.filter((name) => {
    const { onlyFor } = formFields[name];
    return !onlyFor || (onlyFor === 'new' ? isNew : onlyFor === props.values.kind);
  });
  const usual = names.filter((name) => !formFields[name].isRare);
  const rare = names.filter((name) => formFields[name].isRare);
  return (
    <div class="card sale-fields">
      <Rows names={usual} {...props} />
      <details open={rare.some((name) => props.faults[name]) || undefined}>
        <summary>{t.more}</summary>
        <Rows names={rare} {...props} />
      </details>
    </div>
  );
}

function Rows({ names, ...props }: Props & { names: readonly FieldName[] }): JSX.Element[] {
  const fixed = useFixed();
  const rows: { input: string; names: FieldName[] }[] = [];
  for (const name of names) {
    const { input } = formFields[name];
    if (rows.at(-1)?.input === input) rows.at(-1)?.names.push(name);
    else rows.push({ input, names: [name] });
  }
  return rows.flatMap((row) => {
    if (row.input === 'period') return <Times key="period" {...props} />;
    const fields = row.names.map((name) => (
      <fieldset key={name} class="lockable" disabled={fixed.field(name)} role="presentation">
        <SaleField name={name} {...props} />
      </fieldset>
    ));
    if (row.input !== 'count') return fields;
    return (
      <div key={row.names[0]} class="beside">
        {fields}
      </div>
    );
  });
}

function SaleField({ name, values, faults, onChange }: Props & { name: FieldName }): JSX.Element {
  const { label, hint, placeholder, options = {} }: FieldTexts = useTermTexts().form[name];
  const words = useFaultTexts();
  const { input, attributes } = formFields[name];
  const set = (next: FormValues[FieldName]): void => onChange({ ...values, [name]: next });
  if (name === 'audience') {
    const fault = faults[name] && words.fields[faults[name]];
    return <AudienceField {...{ label, fault }} value={values[name] ?? null} onChange={set} />;
  }
  if (name === 'pictures') {
    const fault = faults[name] && words.fields[faults[name]];
    const urls = values[name].split('\n').filter(Boolean);
    return <PictureField {...{ label, hint, fault, urls }} countMax={10} onChange={(next) => set(next.join('\n'))} />;
  }
  const value = values[name];
  if (typeof value === 'object')
    return <ShippingFields {...{ label, value }} wasTried={name in faults} onChange={set} />;
  if (typeof value === 'boolean')
    return (
      <label class="check">
        <input type="checkbox" checked={value} onChange={() => set(!value)} />
        {label}
      </label>
    );
  if (input === 'choice')
    return (
      <fieldset class="choice">
        <legend>{label}</legend>
        {Object.entries(options).map(([option, text]) => (
          <label key={option}>
            <input type="radio" name={name} checked={option === value} onChange={() => set(option)} />
            <span>{text}</span>
          </label>
        ))}
      </fieldset>
    );
  const Tag = input === 'lines' ? 'textarea' : 'input';
  const onInput = ({ currentTarget }: { currentTarget: { value: string } }): void => set(currentTarget.value);
  return (
    <Field label={label} hint={hint} fault={faults[name] && words.fields[faults[name]]}>
      <Tag
        {...attributes}
        {...{ name, value, placeholder, onInput }}
        inputMode={input === 'count' ? 'numeric' : undefined}
      />
    </Field>
  );
}

/** The opening and closing times, in the zone of this device. */
export function Times({ values, faults, onChange }: Props): JSX.Element {
  const t = useTermTexts();
  const words = useFaultTexts();
  const language = useLanguage();
  const fixed = useFixed();
  const lengthMs = new Date(values.closesAt).getTime() - new Date(values.opensAt).getTime();
  const time = (name: 'opensAt' | 'closesAt') => {
    const fault = faults[name] && words.fields[faults[name]];
    return {
      type: 'datetime-local',
      name,
      label: t.form[name].label,
      value: values[name],
      fault,
      disabled: fixed.field(name),
    } as const;
  };
  // Most sales are short, so an hour is a good beginning.
  const open = (opensAt: string): void =>
    onChange({ ...values, opensAt, closesAt: values.closesAt || (opensAt && hourAfter(opensAt)) });
  return (
    <div class="beside">
      <Input {...time('opensAt')} hint={t.zone(zoneText(language))} onText={open} />
      <Input
        {...time('closesAt')}
        hint={lengthMs > 0 && t.lasts(lengthText(lengthMs, language))}
        onText={(closesAt) => onChange({ ...values, closesAt })}
      />
    </div>
  );
}

const hourAfter = (local: string): string => localTime(new Date(new Date(local).getTime() + hourMs).toISOString());

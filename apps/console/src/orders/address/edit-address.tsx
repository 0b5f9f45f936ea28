import type { Refusal, Schemas } from '@floodgate/client';
import {
  addressFormatOf,
  countryCodes,
  countryName,
  errorsOf,
  recipientOf,
  regionIn,
  rowsOf,
  typedOf,
  type AddressErrors,
  type Region,
  type Row,
  type Typed,
} from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { regionLoaders } from 'virtual:regions';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { useAction } from '../../parts/action.js';
import { useQuery } from '../../parts/use-query.js';
import { Dialog } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Field, Input, Select } from '../../parts/field.js';
import { Form, Submit } from '../../parts/form.js';
import { say } from '../../parts/toast.js';
import { useLanguage } from '../../parts/values.js';
import { standingOf, type Order, type Standing } from '../order.js';
import './address.css';
import { useAddressTexts } from './address-texts.js';

const beforePacking: readonly Standing[] = ['stuck', 'unpaid', 'waiting', 'open'];

/** Lets the merchant correct the recipient until the order is packed. A packed order can still get a missing one. */
export function EditAddress({ order, me }: { order: Order; me: Me }): JSX.Element | null {
  const t = useAddressTexts();
  const [isOpen, setOpen] = useState(false);
  const standing = standingOf(order);
  const isPossible = beforePacking.includes(standing) || (standing === 'packed' && !order.recipient);
  const isOffered = isPossible && order.recipient !== undefined && may(me, 'setRecipient', order.sale);
  return (
    <>
      {isOffered && (
        <button class="link edit-address" onClick={() => setOpen(true)}>
          {order.recipient ? t.edit : t.addRecipient}
        </button>
      )}
      {isOpen && <AddressDialog order={order} onClose={() => setOpen(false)} />}
    </>
  );
}

/**
 * Whether the order's sale asks for an address that the order lacks, so that it cannot be shipped. Null while this is unknown. If the
 * request fails, the result is false: the platform still refuses to ship such an order.
 */
export function useLacksAddress(order: Order, isToShip: boolean): boolean | null {
  const isWanted = isToShip && order.recipient === null;
  const { value, error } = useQuery('getRecipient', isWanted && { path: { id: order.id } });
  if (!isWanted) return false;
  if (value) return value.asked === 'address';
  return error ? false : null;
}

export function AddressDialog({ order, onClose }: { order: Order; onClose: () => void }): JSX.Element {
  const t = useAddressTexts();
  const { value, error, reload } = useQuery('getRecipient', { path: { id: order.id } });
  return (
    <Dialog title={order.recipient ? t.title : t.addRecipient} onClose={onClose}>
      <ErrorMessage error={error} onRetry={reload} />
      {value?.mayChange && <AddressForm order={order} asked={value.asked} onClose={onClose} />}
      {value?.mayChange === false && <p role="alert">{t.tooLate}</p>}
      {value?.mayChange === false && <Submit action={t.close} onClick={onClose} />}
    </Dialog>
  );
}

interface FormProps {
  order: Order;
  asked: Schemas['RecipientKind'];
  onClose: () => void;
}

function AddressForm({ order: { id, recipient }, asked, onClose }: FormProps): JSX.Element {
  const t = useAddressTexts();
  const { run, isBusy, error } = useAction();
  const [typed, setTyped] = useState<Typed>(typedOf(recipient ?? {}));
  const [errors, setErrors] = useState<AddressErrors>({});
  const regions = useRegions(typed.country);
  // A shop's own checkout can store more or less than the sale asks for.
  const hasAddress = asked === 'address' || (recipient ? recipient.lines !== undefined : asked === 'none');
  const rows = rowsOf(hasAddress ? 'address' : 'contact', typed, useLanguage());
  const save = async (): Promise<void> => {
    const found = errorsOf(rows, typed);
    setErrors(found);
    if (isBusy || Object.keys(found).length > 0) return;
    const response = await run('setRecipient', { path: { id }, body: recipientOf(rows, typed, regions) });
    if (!response.ok) return setErrors(refusedFields(response, rows));
    say(t.saved);
    onClose();
  };
  const change = ({ field }: Row, text: string): void => {
    setTyped({ ...typed, ...(field === 'country' && { region: '' }), [field]: text });
    setErrors({ ...errors, [field]: undefined });
  };
  const isExplained = error !== null && Object.keys(refusedFields(error, rows)).length > 0;
  return (
    <Form class="address-form" noValidate onSend={save}>
      {rows.map((row) => (
        <AddressField
          key={row.field}
          row={row}
          typed={typed}
          regions={regions}
          errors={errors}
          onText={(text) => change(row, text)}
        />
      ))}
      <Submit action={t.save} isBusy={isBusy} error={isExplained ? null : error} other={[t.cancel, onClose]} />
    </Form>
  );
}

function refusedFields(refusal: Refusal, rows: readonly Row[]): AddressErrors {
  const named = 'errors' in refusal ? refusal.errors.map(({ path }) => path.split('/')[1]) : [];
  return Object.fromEntries(rows.filter(({ field }) => named.includes(field)).map(({ field }) => [field, 'refused']));
}

interface FieldProps {
  row: Row;
  typed: Typed;
  regions: readonly Region[];
  errors: AddressErrors;
  onText: (text: string) => void;
}

function AddressField({ row: { field, isOptional }, typed, regions, errors, onText }: FieldProps): JSX.Element {
  const t = useAddressTexts();
  const language = useLanguage();
  const example = field === 'postalCode' ? addressFormatOf(typed.country).postalExample : undefined;
  const texts = {
    missing: t.missing,
    invalid: t.invalid(example),
    refused: field === 'country' ? t.notServed : t.invalid(),
  };
  const wrong = errors[field];
  const labels = { label: isOptional ? t.optional(t.labels[field]) : t.labels[field], error: wrong && texts[wrong] };
  const text = typed[field] ?? '';
  const choice = (options: [code: string, name: string][], value: string): JSX.Element => {
    const sorted = options.toSorted(([, one], [, other]) => one.localeCompare(other, language));
    // A shop's server may have stored a value that the list lacks.
    if (value && !options.some(([code]) => code === value)) sorted.push([value, value]);
    return <Select {...labels} name={field} options={[['', t.choose], ...sorted]} value={value} onChoose={onText} />;
  };
  if (field === 'country')
    return choice(
      countryCodes.map((code) => [code, countryName(code, language)]),
      text,
    );
  if (field === 'region' && regions.length > 0)
    return choice(
      regions.map(({ code, name, latin }) => [code, (language === 'en' && latin) || name]),
      regionIn(regions, text)?.code ?? text,
    );
  if (field !== 'lines')
    return <Input {...labels} name={field} dir="auto" autocomplete="off" value={text} onText={onText} />;
  return (
    <Field {...labels}>
      <textarea name={field} rows={2} dir="auto" value={text} onInput={(event) => onText(event.currentTarget.value)} />
    </Field>
  );
}

/** Empty if the country has no list, and until the list is loaded: then the merchant types the name. */
function useRegions(country = ''): readonly Region[] {
  const [loaded, setLoaded] = useState<Record<string, Region[]>>({});
  useEffect(() => {
    regionLoaders[country]?.().then(
      (file) => setLoaded((others) => ({ ...others, [country]: file.default })),
      () => undefined,
    );
  }, [country]);
  return loaded[country] ?? [];
}

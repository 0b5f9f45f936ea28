import { isRaffle, type Schemas } from '@floodgate/client';
import { productCountOf } from '@floodgate/contracts/products';
import type { JSX } from 'preact';
import { Facts, type FactRow } from '../../parts/facts.js';
import { useQuery } from '../../parts/use-query.js';
import { Time, useLanguage } from '../../parts/values.js';
import { useExtrasTexts } from '../products/extras-texts.js';
import { canHaveExtras } from '../products/has-extras.js';
import { useRaffleTexts } from '../raffle/raffle-texts.js';
import { useSalesTexts } from '../sales-texts.js';
import { isTime } from '../terms/form-field.js';
import { fieldNames, isIn } from '../terms/sale-form.js';
import { formFields, typeOf, type FieldName } from '../terms/terms.js';
import { useTermTexts } from '../terms/terms-texts.js';
import { useWorkspaceTexts } from './workspace-texts.js';

type Sale = Schemas['Sale'];

const timeToPay: readonly FieldName[] = ['paymentMinutes', 'paymentHours'];
const inBrief: readonly FieldName[] = [
  'mode',
  'opensAt',
  'entriesCloseAt',
  'closesAt',
  'collectBy',
  'perAccount',
  'shipping',
];

/** The terms that matter most during a drop. */
export function SaleSummary({ sale }: { sale: Sale }): JSX.Element {
  return (
    <section class="card sale-summary">
      <h2>{useWorkspaceTexts().summary}</h2>
      <SaleTerms sale={sale} names={inBrief} />
    </section>
  );
}

/** The time to pay and who takes the money, followed by these terms. */
export function SaleTerms({ sale, names = fieldNames }: { sale: Sale; names?: readonly FieldName[] }): JSX.Element {
  const t = useSalesTexts();
  const { facts } = useTermTexts();
  const language = useLanguage();
  const { times } = useRaffleTexts();
  const timeNames = isRaffle(sale) ? times : { ...times, opensAt: t.opens, closesAt: t.closes };
  const rowsOf = (name: FieldName): FactRow[] => {
    const { fact } = formFields[name];
    if (!isIn(typeOf(sale), name)) return [];
    if (!isTime(name)) return fact ? [fact(sale, facts, language)] : [];
    if (name === 'closesAt' && sale.endedAt) return [[t.endedEarly, <Time key={name} iso={sale.endedAt} />]];
    return [[timeNames[name], sale[name] && <Time key={name} iso={sale[name]} />]];
  };
  const others = names.filter((name) => !timeToPay.includes(name));
  return (
    <Facts rows={[...timeToPay.flatMap(rowsOf), useProviders(sale), ...others.flatMap(rowsOf), useExtras(sale)]} />
  );
}

const extrasNamedMax = 5;

/** Says "None" too, so that a merchant or an approver notices a forgotten mark. */
function useExtras(sale: Sale): FactRow {
  const t = useExtrasTexts();
  if (!canHaveExtras(typeOf(sale), productCountOf(sale.items))) return [t.extras, null];
  const all = [...new Set(sale.items.filter(({ extra }) => extra).map(({ product, title }) => product ?? title))];
  const names = all.slice(0, extrasNamedMax).join(t.comma);
  return [t.extras, all.length > extrasNamedMax ? t.andMore(names, all.length - extrasNamedMax) : names || t.none];
}

const modeChips = { test: 'warn', live: 'good', unknown: 'muted' } as const;

/** Who takes the money, and whether it's real. Buyers who pay at pickup need no provider. */
function useProviders({ collectBy, payment, purgedAt, items }: Sale): FactRow {
  const t = useWorkspaceTexts();
  const currency = items[0]?.price.currency;
  const isPaidHere = !collectBy && payment !== 'shop';
  const { value, error } = useQuery('listConfiguredProviders', isPaidHere && !purgedAt && { query: { currency } });
  if (payment === 'shop') return [t.payments, t.ownCheckout];
  if (!value) return [t.payments, error && t.providersUnknown];
  const providers = value.items.map(({ provider, mode }) => (
    <div key={provider} class="payment-provider" data-mode={mode}>
      {t.providers[provider] ?? provider} <span class={`chip ${modeChips[mode]}`}>{t.modes[mode]}</span>
    </div>
  ));
  return [t.payments, providers.length > 0 ? providers : t.noProvider];
}

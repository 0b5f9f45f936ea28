import { isRaffle, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Facts, type FactRow } from '../../parts/facts.js';
import { useQuery } from '../../parts/use-query.js';
import { Time, useLanguage } from '../../parts/values.js';
import { isShareable } from '../publish/share-sale.js';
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
  return <Facts rows={[...timeToPay.flatMap(rowsOf), useProviders(sale), ...others.flatMap(rowsOf)]} />;
}

/** The API names the providers of published sales only. It doesn't say whether a real provider uses a test key. */
function useProviders(sale: Sale): FactRow {
  const t = useWorkspaceTexts();
  const isKnown = !sale.collectBy && !sale.purgedAt && (isShareable(sale) || sale.state === 'ENDED');
  const { value, error } = useQuery('listPaymentProviders', isKnown && { path: { saleId: sale.id } });
  if (!value) return [t.payments, error && error.status !== 404 ? t.providersUnknown : null];
  const nameOf = (provider: string): JSX.Element =>
    provider.startsWith('sandbox') ? (
      <div key={provider} class="test-mode">
        {t.providers['sandbox']} <span class="chip warn">{t.testMode}</span>
      </div>
    ) : (
      <div key={provider}>{t.providers[provider] ?? provider}</div>
    );
  return [t.payments, value.providers.length > 0 ? value.providers.map(nameOf) : t.noProvider];
}

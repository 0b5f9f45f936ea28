import { isRaffle, type Schemas } from '@floodgate/client';
import { productCountOf } from '@floodgate/contracts/products';
import type { JSX } from 'preact';
import { SaleAudience } from '../audience/sale-audience.js';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { addressOf } from '../frame/place.js';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Loading } from '../parts/loading.js';
import { Time, useLanguage } from '../parts/values.js';
import { Facts, type FactRow } from '../parts/facts.js';
import { DefaultsLink } from '../shop/defaults-link.js';
import { NotReady } from './check-list.js';
import { useResultTexts } from '../result/result-texts.js';
import { SaleSessions } from '../sessions/sale-sessions.js';
import { SaleWaves } from '../waves/sale-waves.js';
import { useApprovalTexts } from './publish/approval-texts.js';
import { Approvers } from './publish/approvers.js';
import { PreviewLink } from './publish/preview-page.js';
import { PublishSale } from './publish/publish-sale.js';
import { isShareable, ShareSale } from './publish/share-sale.js';
import { useFollowing } from './publish/use-following.js';
import { useRaffleTexts } from './raffle/raffle-texts.js';
import { isOver, needsCodes, useShortage } from './code-shortage.js';
import { WithdrawalPreview } from './consequences/withdrawal-preview.js';
import { CopySale } from './copy-sale.js';
import { SaleDemand } from './demand/sale-demand.js';
import { SaleEntrants } from './entrants/sale-entrants.js';
import { MissingCodes } from './sale-alerts.js';
import { SaleChanges, SaleChecks } from './sale-checks.js';
import { Approval, Proposal, unitsOf } from './sale-decisions.js';
import { SaleContent } from './sale-content.js';
import { SaleItems } from './sale-items.js';
import { SaleReminders } from './sale-reminders.js';
import { keepWarnings } from './sale-warnings.js';
import { useSalesTexts } from './sales-texts.js';
import { StateChip, type SaleState } from './state-chip.js';
import { SaleSteering } from './steering/sale-steering.js';
import { isTime } from './terms/form-field.js';
import { fieldNames, isIn } from './terms/sale-form.js';
import { formFields, typeOf } from './terms/terms.js';
import { useTermTexts } from './terms/terms-texts.js';

type Sale = Schemas['Sale'];

const isOneOf = (states: readonly SaleState[], state: SaleState): boolean => states.includes(state);
const editable = ['DRAFT', 'REJECTED', 'APPROVED', 'ARMED', 'OPEN', 'PAUSED'] as const;
const beforeOpening = ['DRAFT', 'SUBMITTED', 'REJECTED', 'APPROVED', 'ARMED'] as const;

/** One sale: its state, what to do next, its checks and its products. */
export function SalePage({ me, place, id }: PageProps & { id: string }): JSX.Element {
  const t = useSalesTexts();
  const { value: sale, error, reload } = useQuery('getAdminSale', { path: { id } });
  const shortage = useShortage(sale && needsCodes(sale) ? id : null);
  const approval = useApprovalTexts();
  const { productDetails } = useResultTexts();
  useFollowing(sale, me);
  if (!sale) return error ? <ErrorMessage error={error} onRetry={reload} /> : <Loading isLoading hasValue={false} />;
  const { state } = sale;
  const isOwn = may(me, 'updateSale', sale);
  const mayCheck = may(me, 'getPreflight', sale);
  const isAlone = may(me, 'publishSale', sale);
  const next = isAlone ? { ...t.next, ...approval.next } : t.next;
  const isApprover = !isAlone && may(me, 'approveSale', sale) && state === 'SUBMITTED';
  const mayAddCodes = isOwn && isOneOf([...editable, 'SUBMITTED'], state);
  const isApproved = !isOneOf(['DRAFT', 'SUBMITTED', 'REJECTED'], state);
  const isShort = Boolean(shortage.value?.items.length);
  const isRunningRaffle = isRaffle(sale) && isOneOf(['OPEN', 'PAUSED'], state);
  const items = <SaleItems sale={sale} mayAddCodes={mayAddCodes} shortages={shortage.value?.items} />;
  return (
    <>
      <div class="head">
        <h1>{sale.title}</h1>
        <StateChip state={state} />
      </div>
      {(isOwn || !isApprover) && !isRunningRaffle && !(isShort && isOneOf(['APPROVED', 'ARMED', 'OPEN'], state)) && (
        <p class="next-step">{next[state]}</p>
      )}
      {isOwn && !isAlone && isOneOf(['DRAFT', 'SUBMITTED'], state) && <Approvers />}
      {sale.rejectionReason && (
        <blockquote class="notice fault">
          <b>{t.rejectedBecause}</b> {sale.rejectionReason}
        </blockquote>
      )}
      {sale.armError && <NotReady error={sale.armError} />}
      <MissingCodes sale={sale} shortage={shortage} mayAddCodes={mayAddCodes} />
      <Actions sale={sale} me={me} place={place} isOwn={isOwn} />
      {isAlone && isOneOf(['DRAFT', 'SUBMITTED'], state) && <PublishSale sale={sale} />}
      {isApprover && <Approval sale={sale} me={me} />}
      {!isOver(sale) && <Proposal sale={sale} me={me} />}
      {isApproved && !sale.purgedAt && <SaleEntrants sale={sale} me={me} />}
      <SaleDemand sale={sale} me={me} lacksCodes={isShort} />
      {isShareable(sale) && <ShareSale sale={sale} me={me} />}
      <SaleChecks me={me} sale={sale} isChecked={mayCheck && isOneOf(beforeOpening, state)} />
      <Terms sale={sale} />
      <DefaultsLink sale={sale} me={me} />
      <SaleContent sale={sale} />
      {may(me, 'getSaleReminders', sale) && isApproved && (
        <SaleReminders saleId={sale.id} isUpcoming={isOneOf(beforeOpening, state)} />
      )}
      {mayCheck && isOneOf(['DRAFT', 'SUBMITTED'], state) && <SaleChanges saleId={sale.id} />}
      {state === 'ENDED' ? (
        <details>
          <summary>{productDetails}</summary>
          {items}
        </details>
      ) : (
        items
      )}
      <SaleAudience sale={sale} me={me} />
      <SaleWaves sale={sale} me={me} />
      <SaleSessions sale={sale} me={me} />
    </>
  );
}

function Terms({ sale }: { sale: Sale }): JSX.Element {
  const t = useSalesTexts();
  const { facts } = useTermTexts();
  const language = useLanguage();
  const { times } = useRaffleTexts();
  const names = isRaffle(sale) ? times : { ...times, opensAt: t.opens, closesAt: t.closes };
  const rows = fieldNames
    .filter((name) => isIn(typeOf(sale), name))
    .flatMap((name): FactRow[] => {
      const { fact } = formFields[name];
      if (!isTime(name)) return fact ? [fact(sale, facts, language)] : [];
      if (name === 'closesAt' && sale.endedAt) return [[t.endedEarly, <Time key={name} iso={sale.endedAt} />]];
      return [[names[name], sale[name] && <Time key={name} iso={sale[name]} />]];
    });
  return <Facts rows={rows} />;
}

/** What this person can do with the sale in its present state. */
function Actions({ sale, me, place, isOwn }: PageProps & { sale: Sale; isOwn: boolean }): JSX.Element {
  const t = useSalesTexts();
  const { state, title, version } = sale;
  const path = { id: sale.id };
  return (
    <div class="row actions">
      {isOwn && state === 'DRAFT' && !may(me, 'publishSale', sale) && (
        <Confirm
          title={t.submitTitle(title)}
          action={t.submit}
          isPrimary
          onConfirm={(run) => run('submitSale', { path, query: { version } }).then(keepWarnings)}
          done={t.submitted}
        >
          <p>{t.submitHint(productCountOf(sale.items), unitsOf(sale))}</p>
        </Confirm>
      )}
      {isOwn && isOneOf(editable, state) && (
        <a class={`button ${state === 'REJECTED' ? 'primary' : ''}`} href={place.link([sale.id, 'edit'])}>
          {t.edit}
        </a>
      )}
      {isOneOf(beforeOpening, state) && <PreviewLink saleId={sale.id} />}
      <SaleSteering sale={sale} me={me} />
      {isOwn && <CopySale sale={sale} place={place} />}
      {may(me, 'streamLiveSale', sale) && isOneOf(['ARMED', 'OPEN', 'PAUSED'], state) && (
        <a class="button" href={addressOf('live', [sale.id])}>
          {t.live}
        </a>
      )}
      {isOwn && isOneOf(['DRAFT', 'REJECTED'], state) && (
        <Confirm
          title={t.deleteTitle(title)}
          action={t.delete}
          isDangerous
          onConfirm={async (run) => {
            const response = await run('deleteSale', { path });
            if (response.ok) place.go([]);
            return response;
          }}
          done={t.deleted}
        >
          <p>{t.deleteHint}</p>
        </Confirm>
      )}
      {may(me, 'withdrawSale', sale) && isOneOf(['APPROVED', 'ARMED', 'OPEN', 'PAUSED', 'ENDED'], state) && (
        <Confirm
          title={t.withdrawTitle(title)}
          action={t.withdraw}
          isDangerous
          onConfirm={(run) => run('withdrawSale', { path })}
          done={t.withdrawn}
        >
          <p>{t.withdrawHint}</p>
          <WithdrawalPreview saleId={sale.id} />
        </Confirm>
      )}
    </div>
  );
}

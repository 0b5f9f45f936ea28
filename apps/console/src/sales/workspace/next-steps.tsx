import { isRaffle } from '@floodgate/client';
import { productCountOf } from '@floodgate/contracts/products';
import type { ComponentChildren, JSX } from 'preact';
import { may, mayApproveExclusion, mayForAll } from '../../frame/may.js';
import { addressOf } from '../../frame/place.js';
import { collectedMax } from '../../orders/collect.js';
import { Confirm } from '../../parts/confirm.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { useQuery, useReloadWhile } from '../../parts/use-query.js';
import { SaleSessions } from '../../sessions/sale-sessions.js';
import { useStartTexts } from '../../start/start-texts.js';
import { useTaskTexts } from '../../start/tasks-texts.js';
import { NotReady } from '../check-list.js';
import { isOver } from '../code-shortage.js';
import { useDemandTexts } from '../demand/demand-texts.js';
import { isWindowProposed, ShortenWindow, useLapseDetail, useLapseTexts } from '../demand/lapsing-wins.js';
import { useGroupTexts } from '../entrants/group-texts.js';
import { hasOpenProposal } from '../open-proposal.js';
import { Approvers } from '../publish/approvers.js';
import { PublishSale } from '../publish/publish-sale.js';
import { CopyLink } from '../publish/share-sale.js';
import { stageOf } from '../raffle/raffle-stage.js';
import { SaleRaffle, useSaleRaffle } from '../raffle/sale-raffle.js';
import { MissingCodes } from '../sale-alerts.js';
import { SaleChanges, SaleChecks } from '../sale-checks.js';
import { Approval, Proposal, unitsOf } from '../sale-decisions.js';
import { keepWarnings } from '../sale-warnings.js';
import { useSalesTexts } from '../sales-texts.js';
import { useSteeringTexts } from '../steering/steering-texts.js';
import { isApprover, isBeforeOpening, isPublished, mayAddCodes, tabAddress } from './sale-props.js';
import { upcoming, type SaleProps } from './sale-props.js';
import { useWorkspaceTexts } from './workspace-texts.js';

const everyMinute = { everyMs: 60_000 };

const isPending = ({ sale }: SaleProps): boolean => sale.state === 'DRAFT' || sale.state === 'SUBMITTED';
const isOwn = ({ sale, me }: SaleProps): boolean => may(me, 'updateSale', sale);
const publishesAlone = ({ sale, me }: SaleProps): boolean => may(me, 'publishSale', sale);
const hasRecords = ({ sale }: SaleProps): boolean => isPublished(sale) && !sale.purgedAt;
const hasOwnOrders = (props: SaleProps): boolean =>
  isOwn(props) && hasRecords(props) && !isBeforeOpening(props.sale) && props.sale.state !== 'WITHDRAWN';

interface NextStep {
  /** Loads what else it needs, and shows nothing if there is nothing to do. */
  Card: (props: SaleProps) => JSX.Element | null;
  when: (props: SaleProps) => unknown;
}

/** What a sale can ask of its staff, the most urgent first. */
const steps: Record<string, NextStep> = {
  rejected: { Card: Rejected, when: ({ sale }) => sale.rejectionReason },
  notReady: { Card: ({ sale }) => <NotReady error={sale.armError!} />, when: ({ sale }) => sale.armError },
  codes: { Card: Codes, when: ({ sale }) => !isOver(sale) || sale.waitlistUntil },
  held: { Card: Held, when: ({ sale, me }) => sale.state === 'PAUSED' && !mayForAll(me, 'closeSale') },
  draw: { Card: Draw, when: ({ sale }) => isRaffle(sale) && !isOver(sale) },
  approve: { Card: Approval, when: ({ sale, me }) => isApprover(me, sale) },
  publish: { Card: PublishSale, when: (props) => isPending(props) && publishesAlone(props) },
  submit: { Card: Submit, when: (props) => isPending(props) && isOwn(props) && !publishesAlone(props) },
  sessions: { Card: SaleSessions, when: ({ sale }) => sale.activityId && !isPublished(sale) },
  proposal: { Card: Proposal, when: ({ sale }) => hasOpenProposal(sale) },
  exclusion: { Card: PendingExclusion, when: (props) => hasRecords(props) && may(props.me, 'approveExclusion') },
  group: { Card: StrikingGroup, when: (props) => hasRecords(props) && !props.sale.firstCome },
  lapses: { Card: LapsingWins, when: ({ overview }) => overview.value?.lapsingWins },
  prices: { Card: UnacceptedPrices, when: ({ sale, overview }) => !isRaffle(sale) && overview.value?.total.waiting },
  households: { Card: Households, when: (props) => hasOwnOrders(props) && props.sale.onePerHousehold },
  ship: { Card: ToShip, when: hasOwnOrders },
  share: { Card: Share, when: (props) => isOwn(props) && upcoming.includes(props.sale.state) },
  checks: { Card: Checks, when: () => true },
  changes: {
    Card: ({ sale }) => <SaleChanges saleId={sale.id} />,
    when: (props) => isPending(props) && may(props.me, 'getPreflight', props.sale),
  },
};

export function NextSteps(props: SaleProps): JSX.Element {
  return (
    <div class="sale-steps stack">
      {Object.entries(steps).map(([name, { Card, when }]) => (when(props) ? <Card key={name} {...props} /> : null))}
    </div>
  );
}

interface StepProps {
  title: string;
  detail?: ComponentChildren;
  isWarning?: boolean;
  /** The one button or link that deals with it. */
  children?: ComponentChildren;
}

function Step({ title, detail, isWarning, children }: StepProps): JSX.Element {
  return (
    <div class={`card sale-step ${isWarning ? 'warn' : ''}`}>
      <div>
        <h2 dir="auto">{title}</h2>
        {detail && <div class="when">{detail}</div>}
      </div>
      {children}
    </div>
  );
}

const Go = (props: { href: string; children: string }): JSX.Element => <a class="button" {...props} />;

function Rejected({ sale }: SaleProps): JSX.Element {
  return (
    <blockquote class="notice fault">
      <b>{useSalesTexts().rejectedBecause}</b> {sale.rejectionReason}
    </blockquote>
  );
}

function Codes({ sale, me, shortage }: SaleProps): JSX.Element {
  return <MissingCodes sale={sale} shortage={shortage} mayAddCodes={mayAddCodes(me, sale)} />;
}

function Held({ sale, me }: SaleProps): JSX.Element | null {
  const { byOperator } = useSteeringTexts();
  const isHeld = sale.pausedBy !== 'merchant' && may(me, 'pauseSale', sale);
  return isHeld ? <p class="notice warn paused-by">{byOperator}</p> : null;
}

/** A raffle needs attention before it's published, and when its draw is late. The Entrants tab always shows it. */
function Draw({ sale, me }: SaleProps): JSX.Element | null {
  const query = useSaleRaffle(sale);
  const isLate = query.value && stageOf(query.value, sale.state, Date.now()) === 'late';
  return isLate || !isPublished(sale) ? <SaleRaffle sale={sale} me={me} query={query} /> : null;
}

function Submit({ sale }: SaleProps): JSX.Element {
  const t = useSalesTexts();
  const { steps: titles } = useWorkspaceTexts();
  const { id, title, version } = sale;
  if (sale.state === 'SUBMITTED') return <Step title={titles.submitted} detail={<Approvers />} />;
  return (
    <Step title={titles.submit} detail={<Approvers />}>
      <Confirm
        title={t.submitTitle(title)}
        action={t.submit}
        isPrimary
        onConfirm={(run) => run('submitSale', { path: { id }, query: { version } }).then(keepWarnings)}
        done={t.submitted}
      >
        <p>{t.submitHint(productCountOf(sale.items), unitsOf(sale))}</p>
      </Confirm>
    </Step>
  );
}

function PendingExclusion({ sale, me }: SaleProps): JSX.Element | null {
  const t = useWorkspaceTexts();
  const { actions } = useTaskTexts();
  const query = { saleId: sale.id, awaitsApproval: true, limit: 10 };
  const { value, error, reload } = useQuery('listExclusions', { query }, everyMinute);
  const exclusion = value?.items.find((one) => mayApproveExclusion(me, one));
  if (!exclusion) return <ErrorMessage error={error} onRetry={reload} />;
  return (
    <Step title={t.steps.exclusion} detail={<q dir="auto">{exclusion.undoReason ?? exclusion.reason}</q>} isWarning>
      <Go href={tabAddress(sale, 'entrants')}>{actions['exclusion-to-approve']}</Go>
    </Step>
  );
}

function StrikingGroup({ sale, me, overview }: SaleProps): JSX.Element | null {
  const t = useWorkspaceTexts();
  const { share } = useGroupTexts();
  const { actions } = useTaskTexts();
  const isWanted = may(me, 'listEntrantGroups', sale) && (!isOver(sale) || Boolean(overview.value?.waitlistUntil));
  const counts = useQuery('listEntrantGroups', isWanted && { query: { saleIds: [sale.id] } }, everyMinute);
  const { entrants = 0, groups = [], isCounting = false } = counts.value?.items[0] ?? {};
  useReloadWhile(isCounting, counts);
  const group = groups.find(({ isStriking }) => isStriking);
  if (!group) return <ErrorMessage error={counts.error} onRetry={counts.reload} />;
  return (
    <Step title={share(group, overview.value?.total.entered || entrants)} detail={t.steps.groupHint} isWarning>
      <Go href={tabAddress(sale, 'entrants')}>{actions['unusual-group']}</Go>
    </Step>
  );
}

function LapsingWins(props: SaleProps): JSX.Element {
  const { sale, me, overview } = props;
  const lapses = overview.value!.lapsingWins!;
  const seconds = isOwn(props) && !isWindowProposed(sale) && lapses.suggestedWindowSeconds;
  return (
    <Step title={useLapseTexts().title} detail={useLapseDetail()(lapses)} isWarning>
      {seconds && <ShortenWindow sale={sale} me={me} seconds={seconds} />}
    </Step>
  );
}

function UnacceptedPrices({ overview: { value: overview } }: SaleProps): JSX.Element | null {
  const t = useDemandTexts();
  const undecided = overview && overview.status !== 'price-changed' ? overview.askedToAccept : 0;
  return undecided > 0 ? <p class="notice">{t.undecided(undecided)}</p> : null;
}

function Households({ sale: { id: saleId } }: SaleProps): JSX.Element | null {
  const { counts, actions } = useTaskTexts();
  const { value, error, reload } = useQuery('listHouseholdReviews', { query: { saleId, limit: 1 } }, everyMinute);
  if (!value?.total) return <ErrorMessage error={error} onRetry={reload} />;
  return (
    <Step title={counts['household-reviews'](value.total, false)} isWarning>
      <Go href={addressOf('orders', ['reviews'], { saleId })}>{actions['household-reviews']}</Go>
    </Step>
  );
}

function ToShip({ sale }: SaleProps): JSX.Element | null {
  const { counts, actions } = useStartTexts();
  const filter = { state: 'PAID', delivery: 'open' } as const;
  const query = { ...filter, saleId: sale.id, limit: 1, total: true };
  const { value, error, reload } = useQuery('listSoldOrders', { query }, everyMinute);
  if (!value?.total) return <ErrorMessage error={error} onRetry={reload} />;
  return (
    <Step title={counts['to-ship'](Math.min(value.total, collectedMax), value.total > collectedMax)}>
      <Go href={tabAddress(sale, 'orders', filter)}>{actions['to-ship']}</Go>
    </Step>
  );
}

function Share({ sale, me, overview: { value: overview }, shortage }: SaleProps): JSX.Element | null {
  const t = useWorkspaceTexts();
  const isReady = !sale.armError && !shortage.value?.items.length;
  if (!isReady || !overview || overview.total.entered + overview.total.waiting > 0) return null;
  return (
    <Step title={t.steps.share} detail={t.steps.shareHint}>
      <CopyLink sale={sale} me={me} isPrimary />
    </Step>
  );
}

function Checks({ sale, me }: SaleProps): JSX.Element {
  return <SaleChecks me={me} sale={sale} isChecked={may(me, 'getPreflight', sale) && isBeforeOpening(sale)} />;
}

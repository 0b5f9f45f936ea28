import { formatCount, isRaffle } from '@floodgate/client';
import type { JSX } from 'preact';
import { may } from '../../frame/may.js';
import { useOverviewTexts } from '../../overview/overview-texts.js';
import { hasEnded } from '../../overview/use-overview.js';
import { Facts } from '../../parts/facts.js';
import { CrowdEstimate } from '../crowd-estimate.js';
import { FindEntrant } from '../entrants/find-entrant.js';
import { SaleEntrants } from '../entrants/sale-entrants.js';
import { SaleRaffle, useSaleRaffle } from '../raffle/sale-raffle.js';
import { SaleReminders } from '../sale-reminders.js';
import { isBeforeOpening, isPublished, type SaleProps } from './sale-props.js';
import { useWorkspaceTexts } from './workspace-texts.js';

/** The people who want to buy: how many they are, which groups stand out, who is excluded, and a raffle's draw. */
export function EntrantsTab(props: SaleProps): JSX.Element {
  const t = useWorkspaceTexts();
  const { sale, me, overview } = props;
  const raffle = useSaleRaffle(sale);
  const hasRecords = isPublished(sale) && !sale.purgedAt;
  return (
    <div class="stack">
      {!hasRecords && <p class="notice">{sale.purgedAt ? t.entrantsPurged : t.noEntrantsYet}</p>}
      <Counts {...props} />
      {hasRecords && may(me, 'lookUpEntrant', sale) && <FindEntrant key={sale.id} sale={sale} />}
      {!sale.purgedAt && <SaleEntrants sale={sale} me={me} entered={overview.value?.total.entered} />}
      {isRaffle(sale) && <SaleRaffle sale={sale} me={me} query={raffle} />}
      {isPublished(sale) && may(me, 'getSaleReminders', sale) && (
        <SaleReminders saleId={sale.id} isUpcoming={isBeforeOpening(sale)} />
      )}
      {isBeforeOpening(sale) && may(me, 'getPreflight', sale) && <CrowdEstimate saleId={sale.id} />}
    </div>
  );
}

function Counts({ overview: { value: overview, error } }: SaleProps): JSX.Element | null {
  const { figures, missedOut } = useOverviewTexts();
  if (error || !overview?.total.entered) return null;
  const { entered, waiting } = overview.total;
  return (
    <Facts
      rows={[
        [figures.entered, formatCount(entered)],
        [hasEnded(overview) ? missedOut : figures.waiting, formatCount(waiting)],
      ]}
    />
  );
}

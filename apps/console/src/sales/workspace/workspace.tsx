import { isRaffle } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { Invitation } from '../../audience/members.js';
import { may } from '../../frame/may.js';
import type { PageProps } from '../../frame/page.js';
import { addressOf } from '../../frame/place.js';
import { useOverview } from '../../overview/use-overview.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Loading } from '../../parts/loading.js';
import { Tabs } from '../../parts/tabs.js';
import { useQuery } from '../../parts/use-query.js';
import { needsCodes, useShortage } from '../code-shortage.js';
import { useApprovalTexts } from '../publish/approval-texts.js';
import { useFollowing } from '../publish/use-following.js';
import { useSalesTexts } from '../sales-texts.js';
import { StateChip } from '../state-chip.js';
import { EntrantsTab } from './entrants-tab.js';
import { isApprover, isPublished, tabAddress, type SaleProps, type TabName } from './sale-props.js';
import { OrdersTab } from './orders-tab.js';
import { OverviewTab } from './overview-tab.js';
import { ProductsTab } from './products-tab.js';
import { SaleActions } from './sale-actions.js';
import { SettingsTab } from './settings-tab.js';
import { useWorkspaceTexts } from './workspace-texts.js';
import './workspace.css';

const tabNames: readonly TabName[] = ['overview', 'entrants', 'orders', 'products', 'settings'];

/** Everything about one sale: its name and actions, and a tab per topic. */
export function Workspace({ me, place, id }: PageProps & { id: string }): JSX.Element {
  const t = useWorkspaceTexts();
  const { title: allSales } = useSalesTexts();
  const { value: sale, error, reload } = useQuery('getAdminSale', { path: { id } });
  const shortage = useShortage(sale && needsCodes(sale) ? id : null);
  const hasOverview = sale && isPublished(sale) && !sale.purgedAt && may(me, 'getSaleOverview', sale);
  const overview = useOverview(hasOverview ? id : null);
  // Generated invitation codes are shown only once, so they have to survive a visit to another tab.
  const [invitations, setInvitations] = useState<readonly Invitation[][]>([]);
  useFollowing(sale, me);
  if (!sale) return error ? <ErrorMessage error={error} onRetry={reload} /> : <Loading isLoading hasValue={false} />;
  const props = { sale, me, place, overview, shortage };
  const offered = tabNames.filter((name) => name !== 'orders' || may(me, 'listSoldOrders', sale));
  const current = offered.find((name) => name === place.parts[1]) ?? 'overview';
  const panels: Record<TabName, JSX.Element> = {
    overview: <OverviewTab {...props} />,
    entrants: <EntrantsTab {...props} />,
    orders: <OrdersTab {...props} />,
    products: <ProductsTab {...props} />,
    settings: <SettingsTab {...props} generated={invitations} onGenerated={setInvitations} />,
  };
  return (
    <div class="workspace">
      <div class="sale-head">
        <div>
          <a class="all-sales" href={addressOf('sales')} aria-label={t.backToSales}>
            {allSales}
          </a>
          <h1 dir="auto">{sale.title}</h1>
          <p class="sale-standing">
            <StateChip state={sale.state} /> <Standing {...props} />
          </p>
          {sale.reference && <p class="sale-standing sale-reference">{t.fromFile(sale.reference)}</p>}
        </div>
        <SaleActions {...props} />
      </div>
      <Tabs
        label={t.tabsLabel}
        tabs={offered.map((name) => ({ name, title: t.tabs[name], href: tabAddress(sale, name) }))}
        current={current}
      >
        {panels[current]}
      </Tabs>
    </div>
  );
}

/** The state in a sentence. It stays silent where that would sound like all is well, or doesn't address this person. */
function Standing({ sale, me, shortage }: SaleProps): JSX.Element | null {
  const t = useSalesTexts();
  const approval = useApprovalTexts();
  const { waitlistRuns } = useWorkspaceTexts();
  const { state, armError } = sale;
  if (state === 'ENDED' && sale.waitlistUntil) return <span>{waitlistRuns}</span>;
  const lacksSomething = armError || shortage.value?.items.length;
  if (lacksSomething && ['APPROVED', 'ARMED', 'OPEN'].includes(state)) return null;
  if (isRaffle(sale) && ['OPEN', 'PAUSED'].includes(state)) return null;
  if (isApprover(me, sale) && !may(me, 'updateSale', sale)) return null;
  return <span>{{ ...t.next, ...(may(me, 'publishSale', sale) && approval.next) }[state]}</span>;
}

import type { OperationName } from '@floodgate/contracts/api';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../../frame/may.js';
import { addressOf, placeAt } from '../../frame/place.js';
import { useLiveTexts } from '../../live/live-texts.js';
import { Confirm } from '../../parts/confirm.js';
import { MoreActions } from '../../parts/more-actions.js';
import { WithdrawalPreview } from '../consequences/withdrawal-preview.js';
import { CopySale } from '../copy-sale.js';
import { ChangeWaitlistEnd } from '../demand/change-waitlist-end.js';
import { EndWaitlist } from '../demand/end-waitlist.js';
import { Restock } from '../demand/restock.js';
import { PreviewLink } from '../publish/preview-page.js';
import { useSalesTexts } from '../sales-texts.js';
import type { SaleState } from '../state-chip.js';
import { End, Pause, Recall, Resume } from '../steering/sale-steering.js';
import { editable, running, tabAddress, unpublished, upcoming, type SaleProps } from './sale-props.js';
import { useWorkspaceTexts } from './workspace-texts.js';

interface SaleAction {
  Button: (props: SaleProps) => JSX.Element | null;
  needs: OperationName;
  /** Absent: in every state. */
  states?: readonly SaleState[];
  when?: (props: SaleProps) => boolean;
  /** It has a button beside the title. The others are under "More actions". */
  isMain?: boolean;
}

const hasWaitlist = ({ sale }: SaleProps): boolean => Boolean(sale.waitlistUntil);
const isSelling = (props: SaleProps): boolean => ['ARMED', ...running].includes(props.sale.state) || hasWaitlist(props);
/** A merchant who needs a second person to end a sale needs none for its waitlist. */
const mayEndWaitlist = (props: SaleProps): boolean =>
  hasWaitlist(props) && (may(props.me, 'closeSale', props.sale) || may(props.me, 'updateSale', props.sale));

/** Everything that can be done to a sale as a whole, in the order of its buttons. */
const actions: Record<string, SaleAction> = {
  resume: { Button: Resume, needs: 'pauseSale', states: ['PAUSED'], isMain: true },
  pause: { Button: Pause, needs: 'pauseSale', states: ['OPEN'], isMain: true },
  preview: { Button: PreviewLink, needs: 'getAdminSale', states: [...unpublished, ...upcoming], isMain: true },
  restock: { Button: Restock, needs: 'restockSale', when: isSelling, isMain: true },
  edit: { Button: Edit, needs: 'updateSale', states: editable, isMain: true },
  wall: { Button: WallLink, needs: 'streamLiveSale', states: [...upcoming, ...running] },
  duplicate: { Button: CopySale, needs: 'updateSale' },
  recall: { Button: Recall, needs: 'recallSale', states: ['SUBMITTED'] },
  end: { Button: End, needs: 'closeSale', states: running },
  changeWaitlistEnd: { Button: ChangeWaitlistEnd, needs: 'updateSale', when: hasWaitlist },
  endWaitlist: { Button: EndWaitlist, needs: 'getAdminSale', when: mayEndWaitlist },
  delete: { Button: Delete, needs: 'updateSale', states: ['DRAFT', 'REJECTED'] },
  cancel: { Button: Cancel, needs: 'withdrawSale', states: [...upcoming, ...running, 'ENDED'] },
};

/** What this person can do with the sale in its current state. */
export function SaleActions(props: SaleProps): JSX.Element {
  const t = useWorkspaceTexts();
  const { sale, me } = props;
  // An action that leaves the workspace must not take a tab's filters along.
  const place = placeAt({ area: 'sales', parts: [sale.id], query: {} });
  const offered = Object.entries(actions).filter(
    ([, { needs, states, when }]) =>
      may(me, needs, sale) && (states?.includes(sale.state) ?? true) && (when?.(props) ?? true),
  );
  const buttons = (areMain: boolean): JSX.Element[] =>
    offered
      .filter(([, { isMain = false }]) => isMain === areMain)
      .map(([name, { Button }]) => <Button key={name} {...props} place={place} />);
  const more = buttons(false);
  return (
    <div class="row actions">
      {buttons(true)}
      {more.length > 0 && (
        <MoreActions key="more" label={t.moreActions}>
          {more}
        </MoreActions>
      )}
    </div>
  );
}

function Edit({ sale }: SaleProps): JSX.Element {
  return (
    <a class={`button ${sale.state === 'REJECTED' ? 'primary' : ''}`} href={addressOf('sales', [sale.id, 'edit'])}>
      {useSalesTexts().edit}
    </a>
  );
}

function WallLink({ sale }: SaleProps): JSX.Element {
  return (
    <a class="button" href={tabAddress(sale, 'overview', { view: 'wall' })}>
      {useLiveTexts().wall}
    </a>
  );
}

function Delete({ sale: { id, title }, place }: SaleProps): JSX.Element {
  const t = useSalesTexts();
  const [hasImports, setHasImports] = useState(false);
  const [discardImports, setDiscardImports] = useState(false);
  return (
    <Confirm
      title={t.deleteTitle(title)}
      action={t.delete}
      isDangerous
      onConfirm={async (run) => {
        const response = await run('deleteSale', { path: { id }, query: discardImports ? { discardImports } : {} });
        if (response.ok) place.go([]);
        else if (response.reason === 'draft-has-imports') setHasImports(true);
        return response;
      }}
      done={t.deleted}
    >
      <p>{t.deleteHint}</p>
      {hasImports && (
        <label class="check">
          <input type="checkbox" checked={discardImports} onChange={() => setDiscardImports(!discardImports)} />
          <span>{t.deleteImports}</span>
        </label>
      )}
    </Confirm>
  );
}

function Cancel({ sale: { id, title } }: SaleProps): JSX.Element {
  const t = useSalesTexts();
  return (
    <Confirm
      title={t.withdrawTitle(title)}
      action={t.withdraw}
      isDangerous
      onConfirm={(run) => run('withdrawSale', { path: { id } })}
      done={t.withdrawn}
    >
      <p>{t.withdrawHint}</p>
      <WithdrawalPreview saleId={id} />
    </Confirm>
  );
}

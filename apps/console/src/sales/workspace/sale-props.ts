import type { Schemas } from '@floodgate/client';
import type { SaleOverview } from '@floodgate/contracts/overview';
import { may } from '../../frame/may.js';
import type { Me, PageProps } from '../../frame/page.js';
import { addressOf, type QueryChange } from '../../frame/place.js';
import type { QueryResult } from '../../parts/use-query.js';
import type { ShortageResponse } from '../code-shortage.js';
import type { SaleState } from '../state-chip.js';

type Sale = Schemas['Sale'];

/** What the workspace loads once, for its actions and all of its tabs. */
export interface SaleProps extends PageProps {
  sale: Sale;
  /** Has no value before the sale is published, after it's purged, and for support staff. */
  overview: QueryResult<SaleOverview>;
  shortage: ShortageResponse;
}

export type TabName = 'overview' | 'entrants' | 'orders' | 'products' | 'settings';

export const tabAddress = ({ id }: Pick<Sale, 'id'>, tab: TabName, query?: QueryChange): string =>
  addressOf('sales', tab === 'overview' ? [id] : [id, tab], query);

export const unpublished: readonly SaleState[] = ['DRAFT', 'SUBMITTED', 'REJECTED'];
export const upcoming: readonly SaleState[] = ['APPROVED', 'ARMED'];
export const running: readonly SaleState[] = ['OPEN', 'PAUSED'];
export const editable: readonly SaleState[] = ['DRAFT', 'REJECTED', ...upcoming, ...running];

export const isPublished = ({ state }: Sale): boolean => !unpublished.includes(state);
export const isBeforeOpening = (sale: Sale): boolean => !isPublished(sale) || upcoming.includes(sale.state);

export const mayEdit = (me: Me, sale: Sale): boolean => may(me, 'updateSale', sale) && editable.includes(sale.state);
export const mayAddCodes = (me: Me, sale: Sale): boolean =>
  may(me, 'updateSale', sale) && ([...editable, 'SUBMITTED'].includes(sale.state) || Boolean(sale.waitlistUntil));
/** Whether the sale awaits this person's approval. A merchant who publishes alone needs none. */
export const isApprover = (me: Me, sale: Sale): boolean =>
  sale.state === 'SUBMITTED' && may(me, 'approveSale', sale) && !may(me, 'publishSale', sale);

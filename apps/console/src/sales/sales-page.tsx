import './sales.css';
import './editor/editor.css';
import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { CurrentSale } from '../live/current-sale.js';
import { WallPage } from '../live/wall.js';
import { EditSalePage } from './editor/edit-sale.js';
import { NewSalePage } from './editor/new-sale.js';
import { PreviewPage } from './publish/preview-page.js';
import { SaleListPage } from './sale-list.js';
import { Workspace } from './workspace/workspace.js';

/**
 * `#/sales` · `#/sales/new/STEP` · `#/sales/ID` · `#/sales/ID/TAB` · `#/sales/ID/edit/STEP` · `#/sales/ID/preview` ·
 * `#/sales/ID?view=wall`. Without an ID, `view=wall` and `view=live` pick the sale that is running.
 */
export default function SalesPage(props: PageProps): JSX.Element {
  const [id, part] = props.place.parts;
  const { view } = props.place.query;
  if (id === undefined)
    return view === 'wall' || view === 'live' ? <CurrentSale {...props} /> : <SaleListPage {...props} />;
  if (id === 'new') return <NewSalePage {...props} />;
  if (view === 'wall') return <WallPage key={id} saleId={id} />;
  if (part === 'preview') return <PreviewPage key={id} {...props} id={id} />;
  return part === 'edit' ? <EditSalePage key={id} {...props} id={id} /> : <Workspace key={id} {...props} id={id} />;
}

import './sales.css';
import './editor/editor.css';
import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { EditSalePage } from './editor/edit-sale.js';
import { NewSalePage } from './editor/new-sale.js';
import { PreviewPage } from './publish/preview-page.js';
import { SaleListPage } from './sale-list.js';
import { SalePage } from './sale-page.js';

/** `#/sales` · `#/sales/new/STEP` · `#/sales/ID` · `#/sales/ID/edit/STEP` · `#/sales/ID/preview` */
export default function SalesPage(props: PageProps): JSX.Element {
  const [id, part] = props.place.parts;
  if (id === undefined) return <SaleListPage {...props} />;
  if (id === 'new') return <NewSalePage {...props} />;
  if (part === 'preview') return <PreviewPage key={id} {...props} id={id} />;
  return part === 'edit' ? <EditSalePage key={id} {...props} id={id} /> : <SalePage key={id} {...props} id={id} />;
}

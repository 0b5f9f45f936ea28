import type { JSX } from 'preact';
import { SaleAudience, type GeneratedProps } from '../../audience/sale-audience.js';
import { addressOf } from '../../frame/place.js';
import { SaleSessions } from '../../sessions/sale-sessions.js';
import { DefaultsLink } from '../../shop/defaults-link.js';
import { SaleContent } from '../sale-content.js';
import { mayEdit, type SaleProps } from './sale-props.js';
import { SaleTerms } from './sale-summary.js';
import { useWorkspaceTexts } from './workspace-texts.js';

/** The sale's terms, what buyers read about it, who can buy, and its sessions. */
export function SettingsTab({ sale, me, generated, onGenerated }: SaleProps & GeneratedProps): JSX.Element {
  const t = useWorkspaceTexts();
  return (
    <div class="stack">
      <section class="card sale-terms">
        <div class="card-head">
          <h2>{t.terms}</h2>
          {mayEdit(me, sale) && <a href={addressOf('sales', [sale.id, 'edit', 'checkout'])}>{t.editTerms}</a>}
        </div>
        <SaleTerms sale={sale} />
        <DefaultsLink sale={sale} me={me} />
      </section>
      <SaleContent sale={sale} />
      <SaleAudience sale={sale} me={me} generated={generated} onGenerated={onGenerated} />
      <SaleSessions sale={sale} me={me} />
    </div>
  );
}

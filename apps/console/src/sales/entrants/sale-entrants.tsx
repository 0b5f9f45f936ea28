import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../../frame/may.js';
import type { Me } from '../../frame/page.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { More } from '../../parts/more.js';
import { usePages, useQuery, useReloadWhile, type Pages } from '../../parts/use-query.js';
import { timeText, useLanguage } from '../../parts/values.js';
import { isPublished } from '../workspace/sale-props.js';
import { CopyExclusionsDialog } from './copy-exclusions.js';
import './entrants.css';
import { useEntrantsTexts } from './entrants-texts.js';
import { ExcludeDialog } from './exclude-dialog.js';
import { ExclusionRow } from './exclusion-row.js';
import { useGroupTexts } from './group-texts.js';

type Group = Schemas['EntrantGroup'];

interface Props {
  sale: Schemas['Sale'];
  me: Me;
  /** The overview's figure. Groups are counted less often, so their own total is shown only while it is unknown. */
  entered: number | undefined;
}

/** A sale's unusual groups of entrants, and whom its merchant has excluded. */
export function SaleEntrants({ sale, me, entered }: Props): JSX.Element {
  const t = useEntrantsTexts();
  const { share } = useGroupTexts();
  const language = useLanguage();
  const [dialog, setDialog] = useState<{ group?: Group } | null>(null);
  const saleId = sale.id;
  const hasEntrants = isPublished(sale) && !sale.firstCome && may(me, 'listEntrantGroups', sale);
  const counts = useQuery('listEntrantGroups', hasEntrants && { query: { saleIds: [saleId] } }, {
    everyMs: 60_000,
  });
  const pending = usePages('listExclusions', { saleId, awaitsApproval: true, limit: 10 });
  const decided = usePages('listExclusions', { saleId, awaitsApproval: false, limit: 5 });
  const { entrants = 0, groups = [], countedAt, isCounting = false } = counts.value?.items[0] ?? {};
  useReloadWhile(isCounting, counts);
  const exclusions = [...(pending.items ?? []), ...(decided.items ?? [])];
  const mayExclude = may(me, 'createExclusion', sale);
  const failed = [counts, pending, decided].find(({ error }) => error);

  const isOffered = (group: Group): boolean =>
    mayExclude &&
    group.excluded < group.entrants &&
    !exclusions.some(({ domain, state }) => domain === group.name && state !== 'rejected' && state !== 'undone');
  const rowOf = (group: Group): JSX.Element => (
    <li key={group.name} class={`by-${group.kind}`}>
      <div>
        <p>{share(group, entered || entrants)}</p>
        {group.isStriking && <span class="chip warn">{t.striking}</span>}
        {group.excluded > 0 && <p class="when">{t.excluded(group.excluded)}</p>}
      </div>
      {isOffered(group) && <button onClick={() => setDialog({ group })}>{t.excludeGroup[group.kind]}</button>}
    </li>
  );
  const striking = groups.filter(({ isStriking }) => isStriking).map(rowOf);
  const others = groups.filter(({ isStriking }) => !isStriking).map(rowOf);
  return (
    <section class="card sale-entrants">
      <h2>{hasEntrants ? t.title : t.exclusionsOnly}</h2>
      {failed && <ErrorMessage error={failed.error} onRetry={failed.reload} />}
      <Exclusions pages={pending} me={me} />
      {counts.value && (
        <p class="when">
          {groups.length > 0 ? t.hint(timeText(countedAt!, language)) : isCounting ? t.counting : t.noGroups}
        </p>
      )}
      {!hasEntrants && decided.items && exclusions.length === 0 && <p class="when">{t.noExclusions}</p>}
      <ul>{striking}</ul>
      {others.length > 0 && (
        <details>
          <summary>{t.otherGroups(others.length)}</summary>
          <ul>{others}</ul>
        </details>
      )}
      <Exclusions pages={decided} me={me} />
      {mayExclude && <Actions saleId={saleId} onExclude={() => setDialog({})} />}
      {dialog && <ExcludeDialog saleId={saleId} {...dialog} onClose={() => setDialog(null)} />}
    </section>
  );
}

function Actions({ saleId, onExclude }: { saleId: string; onExclude: () => void }): JSX.Element {
  const t = useEntrantsTexts();
  const [isCopying, setCopying] = useState(false);
  return (
    <div class="row">
      <button class="exclude" onClick={onExclude}>
        {t.excludeBuyers}
      </button>
      <button class="copy-exclusions" onClick={() => setCopying(true)}>
        {t.copy.title}
      </button>
      {isCopying && <CopyExclusionsDialog saleId={saleId} onClose={() => setCopying(false)} />}
    </div>
  );
}

function Exclusions({ pages: { items, more }, me }: { pages: Pages<Schemas['Exclusion']>; me: Me }): JSX.Element {
  return (
    <>
      <ul>
        {items?.map((exclusion) => (
          <ExclusionRow key={`${exclusion.id} ${exclusion.state}`} exclusion={exclusion} me={me} />
        ))}
      </ul>
      {more && <More onClick={more} />}
    </>
  );
}

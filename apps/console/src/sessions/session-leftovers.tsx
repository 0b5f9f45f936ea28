import { formatCount, type Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Confirm } from '../parts/confirm.js';
import { List } from '../parts/list.js';
import { Amount, timeText, useLanguage } from '../parts/values.js';
import { useSessionTexts } from './sessions-texts.js';

type Activity = Schemas['Activity'];
type Session = Schemas['Session'];
type Item = Schemas['Leftovers']['items'][number];

const productsShownMax = 10;

const priceRatio = ({ price, earlierPrice }: Item): number =>
  price.currency === earlierPrice.currency ? (price.amount + 1) / (earlierPrice.amount + 1) : 0;

/** Whether the session sells leftovers at another price than they had before. */
export const repricesLeftovers = ({ leftovers }: Session): boolean =>
  leftovers?.items.some((item) => priceRatio(item) !== 1) ?? false;

/** The leftovers that a session can get, with both prices. The steepest price cuts come first. */
export function SessionLeftovers({ activity, session }: { activity: Activity; session: Session }): JSX.Element | null {
  const t = useSessionTexts();
  const language = useLanguage();
  const source = activity.sessions.find(({ saleId }) => saleId === session.leftovers?.saleId);
  if (!source) return null;
  const items = session.leftovers!.items.toSorted((a, b) => priceRatio(a) - priceRatio(b));
  const summary = t.takes(timeText(session.opensAt, language), timeText(source.opensAt, language));
  return (
    <>
      <p class={items.some((item) => priceRatio(item) < 1) ? 'notice warn' : 'terms'}>{summary}</p>
      {items.length > 0 && (
        <List
          title={summary}
          rows={items.slice(0, productsShownMax)}
          idOf={({ skuId }) => skuId}
          columns={[
            { title: t.product, show: ({ title }) => title },
            { title: t.unitsMax, isNumber: true, show: ({ unitsMax }) => formatCount(unitsMax) },
            { title: t.earlierPrice, isNumber: true, show: ({ earlierPrice }) => <Amount value={earlierPrice} /> },
            { title: t.price, isNumber: true, show: ({ price }) => <Amount value={price} /> },
          ]}
        />
      )}
      {items.length > productsShownMax && <p class="terms">{t.moreProducts(items.length - productsShownMax)}</p>}
    </>
  );
}

/** Lets a draft take the leftovers of the session before it, or stop doing so. */
export function ChooseLeftovers({ activity, sale }: { activity: Activity; sale: Schemas['Sale'] }): JSX.Element | null {
  const t = useSessionTexts();
  const language = useLanguage();
  const previous = activity.sessions.findLast(({ opensAt, state }) => opensAt < sale.opensAt && state !== 'WITHDRAWN');
  const source = sale.leftoversFrom ? undefined : previous;
  if (!sale.leftoversFrom && !source) return null;
  const request = { path: { id: sale.id }, query: {}, body: { leftoversFrom: source?.saleId ?? null } };
  return (
    <div class="row">
      <Confirm
        title={source ? t.takeTitle(timeText(source.opensAt, language)) : t.stopTakingTitle}
        action={source ? t.take : t.stopTaking}
        onConfirm={(run) => run('updateSale', request)}
        done={t.saved}
      >
        <p>{source ? t.takeHint : t.stopTakingHint}</p>
      </Confirm>
    </div>
  );
}

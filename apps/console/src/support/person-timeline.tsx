import type { Schemas } from '@floodgate/client';
import { exactAccount } from '@floodgate/contracts/tables';
import type { ComponentChildren, JSX } from 'preact';
import type { Me } from '../frame/page.js';
import type { AreaPlace } from '../frame/place.js';
import { SaleMails } from '../mails/mail-list.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Select } from '../parts/field.js';
import { EndLogins } from './end-logins.js';
import { EntryCard } from './entry-card.js';
import type { Person } from './find-persons.js';
import { OrderCard } from './order-card.js';
import { PersonData, type Erasure } from './person-data.js';
import { useReader } from './reply/reply-box.js';
import { SaleFacts } from './sale-facts.js';
import { useSupportTexts } from './support-texts.js';
import { UnpaidCard } from './unpaid-card.js';

type Story = Schemas['Story'];

interface Props {
  person: Person;
  place: AreaPlace;
  me: Me;
  onErased: (erasure: Erasure) => void;
}

/** A buyer's entries and orders. If several shops have a customer with this ID, it shows only one of them. */
export function PersonTimeline(props: Props): JSX.Element {
  const t = useSupportTexts();
  const { person, place } = props;
  const { accountId } = person;
  const story = useStory(accountId, undefined, undefined);
  const shops = story.value?.shopMerchantIds ?? [];
  const isShared = shops.length > 1;
  const shop = isShared ? (place.query['shop'] ?? person.merchantId) : undefined;
  const name = story.value && (!isShared || (shop && shop === person.merchantId)) ? person.name : null;
  return (
    <article class="person">
      <div class="head">
        <h2 dir="auto">{name ?? accountId}</h2>
        {name && <small>{accountId}</small>}
      </div>
      {!story.value && <ErrorMessage error={story.error} onRetry={story.reload} />}
      {isShared && (
        <nav class="shops" aria-label={t.shops.label}>
          <p>{shop ? t.shops.showing(shop) : t.shops.choose}</p>
          <div class="row">
            {shops.map(
              (one) =>
                one !== shop && (
                  <a key={one} class="button" href={place.link([accountId], { shop: one, saleId: null })}>
                    {t.shops.customerOf(one)}
                  </a>
                ),
            )}
          </div>
        </nav>
      )}
      {story.value && (!isShared || shop) && <Customer key={shop} {...props} shop={shop} whole={story} />}
    </article>
  );
}

const useStory = (accountId: string | false, saleId: string | undefined, merchantId: string | undefined) =>
  useQuery(
    'tellPerson',
    accountId !== false && { path: { accountId: exactAccount(accountId) }, query: { saleId, merchantId } },
  );

/** @param whole the person's story on the whole platform, which serves unless a shop or a sale is chosen */
function Customer({
  person: { accountId },
  place,
  me,
  onErased,
  shop,
  whole,
}: Props & { shop: string | undefined; whole: ReturnType<typeof useStory> }): JSX.Element {
  const t = useSupportTexts();
  const saleId = place.query['saleId'] || undefined;
  const part = useStory(Boolean(shop ?? saleId) && accountId, saleId, shop);
  const { value: timeline, error, reload } = (shop ?? saleId) ? part : whole;
  const entries = timeline?.entries ?? [];
  const accountIds = entries.length > 0 ? [...new Set(entries.map((entry) => entry.accountId))] : [accountId];
  const isUnknown = timeline !== null && orderIdsOf(timeline).length + entries.length === 0;
  return (
    <>
      <ErrorMessage error={error} onRetry={reload} />
      {timeline && (
        <PersonCases timeline={timeline}>
          {timeline.unpaidReservations?.map(
            (counts) =>
              counts.abandoned > 0 && <UnpaidCard key={counts.saleId} accountId={accountId} counts={counts} />,
          )}
        </PersonCases>
      )}
      {isUnknown && !saleId && <p>{t.noOrders}</p>}
      {timeline &&
        accountIds.map((id) => <SaleMails key={id} accountId={id} merchantId={shop} showsEmpty={entries.length > 0} />)}
      <SaleChoice
        place={place}
        accountId={accountId}
        shop={shop}
        timeline={part.isLoading ? null : part.value}
        isNeeded={isUnknown}
      />
      <div class="row">
        <EndLogins accountId={accountId} merchantId={shop ?? whole.value?.shopMerchantIds?.[0]} />
        <PersonData accountId={accountId} merchantId={shop} me={me} onErased={onErased} />
      </div>
    </>
  );
}

/** A winner's outcome is told by their order, so that order is listed even if it isn't among the newest. */
const orderIdsOf = ({ events, entries = [] }: Story): string[] => [
  ...new Set([...events, ...entries].flatMap(({ orderId }) => orderId ?? [])),
];

/** Each of a person's entries and orders with its suggested reply, for support and for merchants. The children come first. */
export function PersonCases({ timeline, children }: { timeline: Story; children?: ComponentChildren }): JSX.Element {
  const t = useSupportTexts();
  const reader = useReader(timeline);
  const { entries = [], otherAccounts } = timeline;
  // The shortcut copies the first reply on the page.
  const firstWithReply = entries.find(({ orderId }) => orderId === null);
  return (
    <>
      {otherAccounts && (
        <p class="other-accounts">
          {t.otherAccounts} <b>{otherAccounts.join(', ')}</b>
        </p>
      )}
      {children}
      {entries.map((entry) => (
        <EntryCard key={entry.saleId} entry={entry} reader={reader} hasKey={entry === firstWithReply} />
      ))}
      {orderIdsOf(timeline).map((id, at) => (
        <OrderCard key={id} id={id} reader={reader} isFirst={at === 0} hasKey={at === 0 && !firstWithReply} />
      ))}
    </>
  );
}

interface SaleChoiceProps {
  place: AreaPlace;
  accountId: string;
  shop: string | undefined;
  /** Null until it is that of the chosen sale. */
  timeline: Story | null;
  isNeeded: boolean;
}

function SaleChoice({ place, accountId, shop, timeline, isNeeded }: SaleChoiceProps): JSX.Element {
  const t = useSupportTexts();
  const { value: sales, error, reload } = useQuery('listAdminSales', { query: { brief: true, limit: 100 } });
  const saleId = place.query['saleId'] ?? '';
  const listed = sales?.items.find(({ id }) => id === saleId);
  const { value: older } = useQuery(
    'getAdminSale',
    saleId !== '' && sales !== null && !listed && { path: { id: saleId } },
  );
  const title = (listed ?? older)?.title;
  const titles = [...(sales?.items ?? []), ...(older ? [older] : [])].map((sale) => [sale.id, sale.title] as const);
  const choose = (id: string): void => place.go([accountId], { saleId: id, shop });
  return (
    <section class={`card case ${isNeeded ? 'needed' : ''}`}>
      <Select label={t.whichSale} options={[['', t.chooseSale], ...titles]} value={saleId} onChoose={choose} />
      <ErrorMessage error={error} onRetry={reload} />
      {title && timeline && !timeline.entries && <SaleFacts timeline={timeline} title={title} />}
    </section>
  );
}

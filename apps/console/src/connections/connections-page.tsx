import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { useQuery } from '../parts/use-query.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Sections } from '../sections/sections.js';
import { ConnectionList, merchantIn } from './connection-list.js';
import { useConnectionTexts } from './connections-texts.js';
import { PartnerCard } from './partners/partner-card.js';
import { PartnerForm } from './partners/partner-form.js';
import { usePartnerTexts } from './partners/partners-texts.js';
import { WebhookCard } from './webhooks/webhook-card.js';
import { WebhookForm } from './webhooks/webhook-form.js';
import { useWebhookTexts } from './webhooks/webhooks-texts.js';
import './connections.css';

const everyMs = 15_000;

/** `#/connections` · `#/connections/partners` */
export default function ConnectionsPage(props: PageProps): JSX.Element {
  const { title } = useConnectionTexts();
  const webhooks = useWebhookTexts();
  const partners = usePartnerTexts();
  const rows = [
    { path: 'webhooks', title: webhooks.title, about: webhooks.about, show: Webhooks },
    { path: 'partners', title: partners.title, about: partners.about, show: Partners },
  ];
  return <Sections {...props} title={title} rows={rows} />;
}

/** An operator who names no merchant sees the failing webhooks of all. */
function Webhooks(props: PageProps): JSX.Element {
  const t = useWebhookTexts();
  const merchantId = merchantIn(props);
  const { value, error, reload } = useQuery('listWebhooks', { query: { merchantId } }, { everyMs });
  const texts = merchantId === undefined ? { ...t, none: t.noneFails, noneNext: t.nameMerchant } : t;
  return (
    <ConnectionList {...props} rows={value?.items} texts={texts} card={WebhookCard} form={WebhookForm}>
      <ErrorMessage error={error} onRetry={reload} />
    </ConnectionList>
  );
}

function Partners(props: PageProps): JSX.Element {
  const t = usePartnerTexts();
  const merchantId = merchantIn(props);
  const { value, error, reload } = useQuery('listPartners', merchantId !== undefined && { query: { merchantId } });
  return (
    <ConnectionList {...props} rows={value?.items} texts={t} card={PartnerCard} form={PartnerForm}>
      <ErrorMessage error={error} onRetry={reload} />
    </ConnectionList>
  );
}

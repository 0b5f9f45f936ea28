import './publish.css';
import type { Preview, PreviewEvent } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { PageProps } from '../../frame/page.js';
import { addressOf } from '../../frame/place.js';
import { useQuery } from '../../parts/use-query.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { say } from '../../parts/toast.js';
import { useLanguage } from '../../parts/values.js';
import { useShop } from '../../shop/use-shop.js';
import { noteDone } from './done-here.js';
import { previewId, previewOf } from './preview-of.js';
import { usePublishTexts } from './publish-texts.js';

/** A sale as buyers will see it. */
export function PreviewPage({ me, place, id }: PageProps & { id: string }): JSX.Element {
  const t = usePublishTexts();
  const language = useLanguage();
  const { value: sale, error, reload } = useQuery('getAdminSale', { path: { id } });
  const shop = useShop(me, sale?.merchantId);
  const login = useQuery('getLogin', {});
  useEffect(() => {
    if (sale) noteDone(me, 'preview');
  }, [sale?.id]);
  if (!sale) return <ErrorMessage error={error} onRetry={reload} />;
  const moment = place.query['moment'] === 'before' ? 'before' : 'open';
  const isPhone = place.query['screen'] === 'phone';
  const choice = (text: string, change: Record<string, string | null>, isChosen: boolean): JSX.Element => (
    <a href={place.link(change)} aria-current={isChosen || undefined}>
      {text}
    </a>
  );
  return (
    <>
      <div class="head">
        <h1>{t.preview}</h1>
        <a class="button primary" href={addressOf('sales', [id])}>
          {t.back}
        </a>
      </div>
      <p>{t.previewHint}</p>
      <div class="preview-choices">
        <div class="filters">
          {choice(t.open, { moment: null }, moment === 'open')}
          {choice(t.before, { moment: 'before' }, moment === 'before')}
        </div>
        <div class="filters screens">
          {choice(t.desktop, { screen: null }, !isPhone)}
          {choice(t.phone, { screen: 'phone' }, isPhone)}
        </div>
      </div>
      <ErrorMessage error={shop.error} onRetry={shop.reload} />
      <ErrorMessage error={login.error} onRetry={login.reload} />
      {shop.value && login.value && (
        <Storefront
          key={JSON.stringify([sale.version, shop.value, moment, language])}
          preview={{ ...previewOf(sale, shop.value.shop, moment), login: login.value }}
          isPhone={isPhone}
        />
      )}
    </>
  );
}

export function PreviewLink({ sale }: { sale: { id: string } }): JSX.Element {
  return (
    <a class="button" href={addressOf('sales', [sale.id, 'preview'])}>
      {usePublishTexts().preview}
    </a>
  );
}

/** The storefront in a frame. It gets the sale in a message, so a draft never has a public address. */
export function Storefront({ preview, isPhone }: { preview: Preview; isPhone: boolean }): JSX.Element {
  const t = usePublishTexts();
  const frame = useRef<HTMLIFrameElement>(null);
  useLayoutEffect(() => {
    const hear = ({ source, origin, data }: MessageEvent<PreviewEvent>): void => {
      const inner = frame.current?.contentWindow;
      if (!inner || source !== inner || origin !== location.origin) return;
      if (data === 'ready') inner.postMessage(preview, location.origin);
      else if (data === 'refused') say(t.onlyPreview);
    };
    addEventListener('message', hear);
    return () => removeEventListener('message', hear);
  });
  return (
    <iframe
      ref={frame}
      class={`sale-preview ${isPhone ? 'phone' : ''}`}
      title={t.preview}
      src={`./preview/?lang=${useLanguage()}#/sale/${previewId}`}
    />
  );
}

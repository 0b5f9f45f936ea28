import type { JSX } from 'preact';
import { showAtOnce } from '../look/show-at-once.js';
import { useProviderTexts } from './provider-texts.js';

/** Leads to the provider from a frame in which scripts may open no page. */
export function ProviderLink({ url }: { url: string }): JSX.Element {
  const t = useProviderTexts();
  return (
    <p role="alert" ref={showAtOnce}>
      <a href={url} target="_blank" rel="noreferrer">
        {t.openInTab}
      </a>
    </p>
  );
}

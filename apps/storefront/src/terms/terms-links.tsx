import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import css from './terms-links.css?inline';

addStyles(css);

export interface TermsProps {
  shop: Pick<Schemas['Shop'], 'termsUrl' | 'privacyUrl' | 'returnsUrl'> | undefined;
  /** What the button does besides ordering. */
  lead?: string | undefined;
}

/** The shop's legal pages. They open in a new tab, so that the buyer keeps the reservation in view. */
export function TermsLinks({ shop, lead }: TermsProps): JSX.Element | null {
  const { t } = useWords();
  if (!shop?.termsUrl) return null;
  const links = [
    [t.shopTerms, shop.termsUrl],
    [t.privacy, shop.privacyUrl],
    [t.returns, shop.returnsUrl],
  ] as const;
  return (
    <small class="legal">
      {lead && <b>{lead}</b>}
      {links.map(
        ([words, url]) =>
          url && (
            <a key={words} href={url} target="_blank" rel="noreferrer">
              {words}
            </a>
          ),
      )}
    </small>
  );
}

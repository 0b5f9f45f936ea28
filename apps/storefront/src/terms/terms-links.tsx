import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';
import type { TermsProps } from './terms-note.js';

/** The element and the pages have different style sheets, and this is in both. */
const style = { display: 'flex', flexWrap: 'wrap', gap: '0 1rem', width: '100%', lineHeight: '24px' };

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
    <small class="legal" style={style}>
      {lead && <b style={{ width: '100%' }}>{lead}</b>}
      {links.map(
        ([words, url]) =>
          url && (
            <a key={words} href={url} target="_blank" rel="noreferrer" style={{ color: 'inherit' }}>
              {words}
            </a>
          ),
      )}
    </small>
  );
}

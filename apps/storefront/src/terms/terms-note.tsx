import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import type { TermsProps } from './terms-links.js';

/** Stands beside a button that pays or orders. A shop without terms shows and loads nothing. */
export function TermsNote(props: TermsProps): JSX.Element | null {
  const links = useLater(!!props.shop?.termsUrl, () => import('./terms-links.js'));
  return links && <links.TermsLinks {...props} />;
}

import type { Schemas } from '@floodgate/client';
import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';

export interface TermsProps {
  shop: Pick<Schemas['Shop'], 'termsUrl' | 'privacyUrl' | 'returnsUrl'> | undefined;
  /** What the button does besides ordering. */
  lead?: string | undefined;
}

/** Stands beside a button that pays or orders. A shop without terms shows and loads nothing. */
export function TermsNote(props: TermsProps): JSX.Element | null {
  const links = useLater(!!props.shop?.termsUrl, () => import('./terms-links.js'));
  return links && <links.TermsLinks {...props} />;
}

import type { Schemas } from '@floodgate/client';
import { homeUrl } from '@floodgate/pages';
import type { ComponentChildren, JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Picture } from '../look/picture.js';
import { useWords } from '../texts/words.js';
import { linkTo } from './route.js';

export type Shop = Schemas['Shop'];

/** A logo that is so much wider than high is the shop's name in letters. */
const nameRatioMin = 1.8;

/** The shop's logo and name, as the link to its sales. */
export function Brand({ shop, base, isHere }: { shop: Shop | undefined; base: string; isHere: boolean }): JSX.Element {
  const { t } = useWords();
  const [isName, setIsName] = useState(false);
  // A shop that sets its own background has chosen a logo for it.
  const plate = shop?.backgroundColor ? '' : 'plate';
  return (
    <a class={`brand ${plate}`} href={linkTo.sales} aria-current={isHere ? 'page' : undefined}>
      {shop?.logoUrl ? (
        <Picture
          url={shop.logoUrl}
          title={shop.name}
          base={base}
          isFirst
          onLoad={({ width, height }) => setIsName(width >= nameRatioMin * height)}
        />
      ) : (
        !shop && <img src={new URL('favicon.svg', homeUrl()).href} alt="" width="28" height="28" />
      )}
      <span dir="auto" class={isName && shop?.logoUrl ? 'unseen' : ''}>
        {shop?.name ?? t.sales}
      </span>
    </a>
  );
}

/** The links that a shop must show, and more. */
export function Footer({ shop, children }: { shop: Shop | undefined; children: ComponentChildren }): JSX.Element {
  const { t } = useWords();
  const links = [
    [t.imprint, shop?.imprintUrl],
    [t.returns, shop?.returnsUrl],
    [t.privacy, shop?.privacyUrl],
  ] as const;
  return (
    <footer class="bottom">
      <span dir="auto">{shop?.name}</span>
      {links.map(
        ([words, url]) =>
          url && (
            <a key={words} href={url}>
              {words}
            </a>
          ),
      )}
      {children}
    </footer>
  );
}

import { buyerLanguages, languageName, type Schemas } from '@floodgate/client';
import { homeUrl, type LoginStore } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { logOut } from '../login/log-out.js';
import { Picture } from '../look/picture.js';
import { chooseLanguage } from '../texts/page-language.js';
import { useWords } from '../texts/words.js';
import { linkTo, type Route } from './route.js';

export type Shop = Schemas['Shop'];

/** Whose page it is. Empty for a page about several shops. */
export interface Owner {
  merchantId?: string | undefined;
  shop?: Shop | undefined;
}

/** A logo that is so much wider than high is the shop's name in letters. */
const nameRatioMin = 1.8;

interface HeaderProps {
  logins: LoginStore;
  owner: Owner | undefined;
  page: Route['page'];
  /** Whether the shop is not known yet. Its buyers must not see another name first. */
  isLoading: boolean;
}

/** The shop, the link to the orders, and the logout. */
export function Header(props: HeaderProps): JSX.Element {
  const { logins, page } = props;
  const { t } = useWords();
  const login = logins.current;
  return (
    <header class="top">
      <nav>
        <Brand {...props} />
        <a href={linkTo.orders} aria-current={page === 'orders' ? 'page' : undefined}>
          {t.myOrders}
        </a>
      </nav>
      {login && (
        <button class="link" title={login.name} onClick={() => logOut(logins)}>
          {t.logOut} <span class="who">{login.name}</span>
        </button>
      )}
    </header>
  );
}

/** The shop's logo and name, as the link to its sales. */
function Brand({ logins, owner, page, isLoading }: HeaderProps): JSX.Element {
  const { shop, merchantId } = owner ?? {};
  const { t } = useWords();
  const [isName, setIsName] = useState(false);
  // A shop that sets its own background has chosen a logo for it.
  const plate = shop?.backgroundColor ? '' : 'plate';
  return (
    <a
      class={`brand ${plate} ${isLoading ? 'unknown-shop' : ''}`}
      href={shop && merchantId ? linkTo.shop(merchantId) : linkTo.sales}
      aria-current={page === 'sales' ? 'page' : undefined}
    >
      {shop?.logoUrl ? (
        <Picture
          url={shop.logoUrl}
          title={shop.name}
          base={logins.client.url}
          isFirst
          sizes="144px"
          onLoad={({ width, height }) => setIsName(width >= nameRatioMin * height)}
        />
      ) : (
        !shop && !isLoading && <img src={new URL('favicon.svg', homeUrl()).href} alt="" width="28" height="28" />
      )}
      <span dir="auto" class={isName && shop?.logoUrl ? 'unseen' : ''}>
        {shop?.name ?? t.sales}
      </span>
    </a>
  );
}

/** The links that a shop must show, and the choice of the language. */
export function Footer({ shop }: { shop: Shop | undefined }): JSX.Element {
  const { t, language } = useWords();
  const links = [
    [t.imprint, shop?.imprintUrl],
    [t.shopTerms, shop?.termsUrl],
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
      <select
        aria-label={t.language}
        value={language}
        onChange={({ currentTarget }) => chooseLanguage(currentTarget.value)}
      >
        {buyerLanguages().map((one) => (
          <option key={one} value={one} lang={one}>
            {languageName(one)}
          </option>
        ))}
      </select>
    </footer>
  );
}

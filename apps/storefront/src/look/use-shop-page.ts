import type { Schemas } from '@floodgate/client';
import { isUploadedPicture, pictureSizeUrl } from '@floodgate/contracts/pictures';
import { homeUrl } from '@floodgate/pages';
import { useLayoutEffect } from 'preact/hooks';
import { coloursOf, schemeOn, showShopLook } from './shop-look.js';

type Shop = Schemas['Shop'];

/**
 * Gives the whole page the look of a shop, with its background and its icon.
 * @param base the gateway's address, for paths on its host
 * @param isLoading whether the shop is not known yet. Then the default icon would cost a needless request
 */
export function useShopPage(shop: Shop | undefined, base: string, isLoading = false): void {
  useLayoutEffect(() => {
    const { documentElement: root } = document;
    const background = shop?.backgroundColor ?? '';
    showShopLook(root, shop);
    root.style.setProperty('--shop-background', background);
    root.style.colorScheme = background && schemeOn(background);
    const icon = document.querySelector<HTMLLinkElement>('link[rel=icon]');
    if (icon && !isLoading) icon.href = shop ? iconOf(shop, base) : new URL('favicon.svg', homeUrl()).href;
  }, [shop, isLoading]);
}

/** The shop's icon, or the first letter of its name on its colour. */
function iconOf(shop: Shop, base: string): string {
  if (shop.faviconUrl) {
    const host = new URL(base || homeUrl(), location.href);
    const source = new URL(shop.faviconUrl, host);
    return isUploadedPicture(source, host) ? pictureSizeUrl(source, 'small.png') : source.href;
  }
  const { fill, 'on-fill': text } = coloursOf({ accentColor: shop.accentColor ?? '#1d1a16' }, 'light');
  const letter = `&#${shop.name.trim().toUpperCase().codePointAt(0)};`;
  return `data:image/svg+xml,${encodeURIComponent(
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 32 32"><rect width="32" height="32" rx="6" fill="${fill}"/>` +
      `<text x="16" y="24" text-anchor="middle" style="font:700 22px sans-serif" fill="${text}">${letter}</text></svg>`,
  )}`;
}

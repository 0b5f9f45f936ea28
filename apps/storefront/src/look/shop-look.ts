import type { Schemas } from '@floodgate/client';
import { brightest, textOn, withContrast } from '@floodgate/contracts/colours';

type Shop = Partial<Schemas['Shop']>;
export type Scheme = 'light' | 'dark';

/**
 * Of each scheme in tokens.css: the background with the least contrast, muted text, and the least contrast of a button. On a light page, a
 * button keeps the shop's exact colour unless it would vanish.
 */
const schemes = {
  light: { background: '#f6f5f3', muted: '#655d53', fillContrastMin: 1.2 },
  dark: { background: '#201d1a', muted: '#b3a99c', fillContrastMin: 3 },
};
/** What WCAG 2.2 demands of text (1.4.3). */
const textContrastMin = 4.5;

/** Fonts that devices have, so that no font is loaded and no text moves. */
const fonts: Partial<Record<string, string>> = {
  serif: 'Charter, Georgia, "Noto Serif", "Songti SC", serif',
  geometric: 'Avenir, "Century Gothic", Montserrat, Corbel, "PingFang SC", sans-serif',
  mono: 'ui-monospace, Menlo, Consolas, monospace',
};
const radii: Partial<Record<string, string>> = { soft: '8px', square: '0px' };

/** Gives an element, and what is in it, the colours, font and corners of a shop's profile. CSS variables of the page have precedence. */
export function showShopLook({ style }: HTMLElement, shop: Shop = {}): void {
  for (const scheme of ['light', 'dark'] as const)
    for (const [name, colour] of Object.entries(coloursOf(shop, scheme)))
      style.setProperty(`--shop-${name}-${scheme}`, colour);
  style.setProperty('--shop-font', fonts[shop.font ?? ''] ?? '');
  style.setProperty('--shop-radius', radii[shop.corners ?? ''] ?? '');
}

/** The shop's colour for buttons, for text on them, and as text, and muted text. Empty: the default of tokens.css. */
export function coloursOf(
  { accentColor = '', backgroundColor }: Shop,
  scheme: Scheme,
): Record<'fill' | 'on-fill' | 'text' | 'muted', string> {
  const { background, muted, fillContrastMin } = schemes[scheme];
  const own = backgroundColor && schemeOn(backgroundColor) === scheme ? backgroundColor : background;
  const visible = (colour: string, contrastMin: number): string =>
    colour && withContrastOn(own, withContrastOn(background, colour, contrastMin), contrastMin);
  const fill = visible(accentColor, fillContrastMin);
  return {
    fill,
    'on-fill': fill && textOn(fill),
    text: visible(accentColor, textContrastMin),
    muted: visible(muted, textContrastMin),
  };
}

/** On a dark background, a colour first gets brighter and only then paler: white alone would turn navy into grey. */
function withContrastOn(background: string, colour: string, contrastMin: number): string {
  const isDark = schemeOn(background) === 'dark';
  const brighter = isDark ? withContrast(colour, background, brightest(colour), contrastMin) : colour;
  return withContrast(brighter, background, textOn(background), contrastMin);
}

export const schemeOn = (background: string): Scheme => (textOn(background) === '#ffffff' ? 'dark' : 'light');

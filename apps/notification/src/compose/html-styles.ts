import { buttonColours, palettes } from './colours.js';
import { markup, type Markup } from './markup.js';

/*
 * Mail programs know few styles, and some drop the style sheet. So the light colours stand in the elements, and programs with a dark mode
 * take the others from the sheet, by the elements' classes.
 */

const { light, dark } = palettes;

export const fonts =
  "-apple-system,'Segoe UI',Roboto,Helvetica,Arial,'PingFang SC','Microsoft YaHei','Noto Sans CJK SC',sans-serif";
export const fixedFonts = 'ui-monospace,Menlo,Consolas,monospace';
/** For elements with the class `muted`. */
export const muted = `color:${light.muted};font-size:14px;line-height:1.45`;
/** For elements with the class `line`. */
export const lineAbove = `border-top:1px solid ${light.line}`;
/** Around a logo whose background differs from the card's. */
export const platePadding = '6px 10px';
/** The attributes of a table that only arranges its content. */
export const layoutTable = markup`role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0"`;

export function styleSheet(accent: string | undefined): Markup {
  const button = buttonColours(accent, 'dark');
  return markup`<style>
:root { color-scheme: light dark; }
@media (max-width: 480px) { .button { display: block !important; } }
@media (prefers-color-scheme: dark) {
  .page { background: ${dark.page} !important; color: ${dark.text} !important; }
  .card { background: ${dark.card} !important; border-color: ${button.edge} !important; color: ${dark.text} !important; }
  .plate { padding: ${platePadding} !important; }
  .line { border-color: ${dark.line} !important; }
  .muted { color: ${dark.muted} !important; }
  .button { background: ${button.fill} !important; border-color: ${button.edge} !important; color: ${button.text} !important; }
}
</style>`;
}

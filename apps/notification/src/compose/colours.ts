import { textOn, withContrast } from '@floodgate/contracts';

/** The colours of mails besides the shop's own. They are neutral, so that they go with any. */
export const palettes = {
  light: { page: '#f4f4f5', card: '#ffffff', text: '#18181b', muted: '#5b5b63', line: '#e4e4e7' },
  dark: { page: '#111113', card: '#1f1f23', text: '#f4f4f5', muted: '#b0b0b8', line: '#3a3a41' },
} as const;

/** The colour of the storefront's buttons, for shops without their own. */
const usualAccent = '#b8330b';
/** What WCAG 2.2 demands of a control against its surroundings (1.4.11). */
const controlContrastMin = 3;

export interface ButtonColours {
  fill: string;
  /** Black or white. The better one has a contrast of at least 4.5 on any colour. */
  text: string;
  /** The shop's colour, moved towards that of the text until it stands out from the card. */
  edge: string;
}

/** On light pages, the button keeps the shop's exact colour. On dark ones, a dark colour is lightened. */
export function buttonColours(accent: string = usualAccent, scheme: keyof typeof palettes): ButtonColours {
  const { card, text } = palettes[scheme];
  const edge = withContrast(accent, card, text, controlContrastMin);
  const fill = scheme === 'light' ? accent : edge;
  return { fill, text: textOn(fill), edge };
}

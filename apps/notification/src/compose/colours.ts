/** The colours of mails besides the shop's own. They are neutral, so that they go with any. */
export const palettes = {
  light: { page: '#f4f4f5', card: '#ffffff', text: '#18181b', muted: '#5b5b63', line: '#e4e4e7' },
  dark: { page: '#111113', card: '#1f1f23', text: '#f4f4f5', muted: '#b0b0b8', line: '#3a3a41' },
} as const;

/** The colour of the storefront's buttons, for shops without their own. */
const usualAccent = '#b8330b';
/** What WCAG 2.2 demands of a control against its surroundings (1.4.11). */
const controlContrastMin = 3;
const mixSteps = 20;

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
  const mixes = Array.from({ length: mixSteps }, (_, step) => mixed(accent, text, step / mixSteps));
  const edge = mixes.find((colour) => contrast(colour, card) >= controlContrastMin) ?? text;
  const fill = scheme === 'light' ? accent : edge;
  return { fill, text: textOn(fill), edge };
}

export const textOn = (colour: string): string =>
  contrast(colour, '#ffffff') >= contrast(colour, '#000000') ? '#ffffff' : '#000000';

/** The ratio of WCAG 2.2, from 1 to 21. Colours are `#rrggbb`. */
export function contrast(one: string, other: string): number {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

function luminance(colour: string): number {
  const [red = 0, green = 0, blue = 0] = channelsOf(colour).map((channel) => {
    const value = channel / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function mixed(from: string, to: string, share: number): string {
  const target = channelsOf(to);
  const channels = channelsOf(from).map((channel, at) => Math.round(channel + (target[at]! - channel) * share));
  return `#${Buffer.from(channels).toString('hex')}`;
}

const channelsOf = (colour: string): number[] => [...Buffer.from(colour.slice(1), 'hex')];

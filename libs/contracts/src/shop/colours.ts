/* Mails and pages show a shop's colour with enough contrast. Colours are `#rrggbb`. */

const mixSteps = 20;

/** The ratio of WCAG 2.2, from 1 to 21. */
export function contrast(one: string, other: string): number {
  const ratio = (luminance(one) + 0.05) / (luminance(other) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

/** Black or white. The better one has a contrast of at least 4.5 on any colour. */
export const textOn = (colour: string): string =>
  contrast(colour, '#ffffff') >= contrast(colour, '#000000') ? '#ffffff' : '#000000';

/** Moves a colour towards that of the text until it has this contrast with the background. */
export function withContrast(colour: string, background: string, text: string, contrastMin: number): string {
  const mixes = Array.from({ length: mixSteps }, (_, step) => mixed(colour, text, step / mixSteps));
  return mixes.find((mix) => contrast(mix, background) >= contrastMin) ?? text;
}

/** The brightest colour with the same hue and saturation. Black stays black. */
export function brightest(colour: string): string {
  const channels = channelsOf(colour);
  return colourOf(channels.map((channel) => (255 * channel) / Math.max(1, ...channels)));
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
  return colourOf(channelsOf(from).map((channel, at) => channel + (target[at]! - channel) * share));
}

const colourOf = (channels: readonly number[]): string =>
  `#${channels.map((channel) => Math.round(channel).toString(16).padStart(2, '0')).join('')}`;

const channelsOf = (colour: string): number[] => [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));

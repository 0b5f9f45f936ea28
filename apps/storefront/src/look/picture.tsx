import { isUploadedPicture, longPictureRatio, pictureSizeUrl, pictureWidths } from '@floodgate/contracts/pictures';
import { homeUrl } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';

interface Props {
  url: string | null | undefined;
  title: string;
  /** The gateway's address, for paths on its host. */
  base: string;
  /** Whether the buyer sees this picture first. It is then loaded at once, and before others. */
  isFirst?: boolean;
  /** How wide the page shows it, as in the HTML attribute. The default is `100vw`. */
  sizes?: string;
  onLoad?: (image: HTMLImageElement) => void;
}

/** A picture of a sale or an item; without one, a tile with its first letter, in a colour of its own. */
export function Picture({ url, title, base, isFirst = false, sizes, onLoad }: Props): JSX.Element {
  const [failed, setFailed] = useState<string | null>(null);
  const source = url ? sourceOf(url, base) : null;
  // `loading` comes before the addresses, because Safari and Firefox begin to load as soon as they have one.
  if (source && source.src !== failed)
    return (
      <img
        class="picture"
        alt=""
        loading={isFirst ? 'eager' : 'lazy'}
        fetchpriority={isFirst ? 'high' : 'auto'}
        decoding="async"
        sizes={sizes}
        {...source}
        onLoad={({ currentTarget: image }) => {
          image.toggleAttribute('data-long', image.naturalHeight > longPictureRatio * image.naturalWidth);
          image.toggleAttribute('data-upright', isUpright(image));
          onLoad?.(image);
        }}
        onError={() => setFailed(source.src)}
      />
    );
  return (
    <span class="picture" aria-hidden="true" style={{ '--hue': String(hueOf(title)) }}>
      {String.fromCodePoint(title.trim().codePointAt(0) ?? 0x20).toUpperCase()}
    </span>
  );
}

/** Whether a photo has one of the usual shapes of fashion, from 2:3 to almost square. */
export const isUpright = ({ naturalWidth: width, naturalHeight: height }: HTMLImageElement): boolean =>
  width < height && width >= 0.66 * height;

/** Merchants write addresses with https, or paths on the platform's host. Browsers load no other pictures into the pages. */
function sourceOf(url: string, base: string): { srcset?: string; src: string } | null {
  try {
    const host = new URL(base || homeUrl(), location.href);
    const source = new URL(url, host);
    if (isUploadedPicture(source, host)) return { srcset: widthsOf(source), src: source.href };
    return source.protocol === 'https:' || source.origin === host.origin ? { src: source.href } : null;
  } catch {
    return null; // No address.
  }
}

/** A screen with more than two pixels for each CSS pixel gets only two: the eye sees no difference, and three would double the bytes. */
function widthsOf(source: URL): string {
  const factor = Math.max(1, devicePixelRatio / 2);
  return pictureWidths
    .map((width) => `${pictureSizeUrl(source, `${width}.webp`)} ${Math.ceil(width * factor)}w`)
    .join();
}

/** Degrees on the colour wheel, always the same for a text. */
function hueOf(text: string): number {
  let hue = 7;
  for (let at = 0; at < text.length; at++) hue = (hue * 31 + text.charCodeAt(at)) % 360;
  return hue;
}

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
  onLoad?: (image: HTMLImageElement) => void;
}

/** A picture of a sale or an item; without one, a tile with its first letter, in a colour of its own. */
export function Picture({ url, title, base, isFirst = false, onLoad }: Props): JSX.Element {
  const [failed, setFailed] = useState<string | null>(null);
  const source = url ? sourceOf(url, base) : null;
  if (source && source !== failed)
    return (
      <img
        class="picture"
        src={source}
        alt=""
        loading={isFirst ? 'eager' : 'lazy'}
        fetchpriority={isFirst ? 'high' : 'auto'}
        decoding="async"
        onLoad={({ currentTarget }) => onLoad?.(currentTarget)}
        onError={() => setFailed(source)}
      />
    );
  return (
    <span class="picture" aria-hidden="true" style={{ '--hue': String(hueOf(title)) }}>
      {String.fromCodePoint(title.trim().codePointAt(0) ?? 0x20).toUpperCase()}
    </span>
  );
}

/** Merchants write addresses with https, or paths on the platform's host. Browsers load no other pictures into the pages. */
function sourceOf(url: string, base: string): string | null {
  try {
    const host = new URL(base || homeUrl(), location.href);
    const source = new URL(url, host);
    return source.protocol === 'https:' || source.origin === host.origin ? source.href : null;
  } catch {
    return null; // No address.
  }
}

/** Degrees on the colour wheel, always the same for a text. */
function hueOf(text: string): number {
  let hue = 7;
  for (let at = 0; at < text.length; at++) hue = (hue * 31 + text.charCodeAt(at)) % 360;
  return hue;
}

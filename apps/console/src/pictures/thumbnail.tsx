import { isUploadedPicture, pictureSizeUrl } from '@floodgate/contracts/pictures';
import type { JSX } from 'preact';

/** A picture in a small box. */
export function Thumbnail({ url, alt }: { url: string; alt: string }): JSX.Element {
  return <img class="picture-thumbnail" loading="lazy" srcset={smallSizeOf(url)} src={url} alt={alt} />;
}

/** For the attribute `srcset`: the address of a small size, if the picture was uploaded. */
export function smallSizeOf(url: string): string | undefined {
  const here = new URL(location.href);
  const whole = URL.canParse(url, here) ? new URL(url, here) : null;
  return whole && isUploadedPicture(whole, here) ? pictureSizeUrl(whole, 'small.png') : undefined;
}

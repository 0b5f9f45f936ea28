import '../sections/sections.css';
import './pictures.css';
import { megabytesText, pictureNameIn, unusedPictureDays } from '@floodgate/contracts/picture-file';
import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { useQuery, usePages } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { More } from '../parts/more.js';
import { Time } from '../parts/values.js';
import { usePictureTexts } from './pictures-texts.js';
import { RemovePicture } from './remove-picture.js';
import { Thumbnail } from './thumbnail.js';

/** The pictures that a merchant has uploaded, newest first. */
export function PictureLibrary({ place }: Pick<PageProps, 'place'>): JSX.Element {
  const t = usePictureTexts();
  const { items, error, more, reload } = usePages('listPictures', {});
  const { value: total } = useQuery('listPictures', { query: { limit: 1 } });
  return (
    <>
      <a class="back" href={place.link([])}>
        {t.toShop}
      </a>
      <h1>{t.library}</h1>
      <p class="picture-total">
        {total && t.used(total.count, total.countMax, megabytesText(total.usedBytes), megabytesText(total.bytesMax))}{' '}
        {t.unused(unusedPictureDays)}
      </p>
      <ErrorMessage error={error} onRetry={reload} />
      {items?.length === 0 && <Empty next={t.noneNext}>{t.none}</Empty>}
      <ul class="picture-library">
        {items?.map(({ url, uploadedAt }, at) => (
          <li key={url} class="card">
            <a href={url} target="_blank" rel="noreferrer">
              <Thumbnail url={url} alt={t.picture(at + 1)} />
            </a>
            <small>
              <Time iso={uploadedAt} />
            </small>
            <RemovePicture name={pictureNameIn(url)!} />
          </li>
        ))}
      </ul>
      {more && <More onClick={more} />}
    </>
  );
}

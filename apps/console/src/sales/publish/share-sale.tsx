import './publish.css';
import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { encode } from 'uqr';
import type { Me } from '../../frame/page.js';
import { say } from '../../parts/toast.js';
import { noteDone } from './done-here.js';
import { usePublishTexts } from './publish-texts.js';

export const isShareable = ({ state }: Pick<Schemas['Sale'], 'state'>): boolean =>
  ['APPROVED', 'ARMED', 'OPEN', 'PAUSED'].includes(state);

/** The gateway names the buyers' address in the page, because the console may have a host of its own. */
const shopOrigin = (): string =>
  document.querySelector<HTMLMetaElement>('meta[name="floodgate-shop"]')?.content ?? location.origin;

interface Props {
  sale: Schemas['Sale'];
  me: Me;
}

const linkOf = ({ id }: Props['sale']): string => `${shopOrigin()}/sale/${id}`;

/** The ways in which buyers find an approved sale. */
export function ShareSale({ sale, me }: Props): JSX.Element {
  const t = usePublishTexts();
  const copy = useCopy(me);
  const link = linkOf(sale);
  const embed = `<script type="module" src="${shopOrigin()}/floodgate-sale.js"></script>\n<floodgate-sale sale="${sale.id}"></floodgate-sale>`;
  const code = useMemo(() => qrCodeOf(link), [link]);
  const picture = useMemo(() => code.toDataURL(), [code]);
  return (
    <section class="card share-sale" aria-label={t.share}>
      <h2>{t.share}</h2>
      <div class="to-copy">
        <a href={link} target="_blank" rel="noreferrer">
          {link}
        </a>
        <CopyLink sale={sale} me={me} />
      </div>
      <details>
        <summary>{t.moreWays}</summary>
        <div class="share-code">
          <img src={picture} alt={t.qrCode} width="168" height="168" />
          <button onClick={() => void copy(code)}>{t.copyCode}</button>
          <a class="link" href={picture} download={`sale-${sale.id}.png`} onClick={() => noteDone(me, 'share')}>
            {t.download}
          </a>
        </div>
        <h3>{t.embed}</h3>
        <div class="to-copy">
          <code>{embed}</code>
          <button onClick={() => void copy(embed)}>{t.copyEmbed}</button>
        </div>
        <small>{t.embedHint}</small>
      </details>
    </section>
  );
}

export function CopyLink({ sale, me, isPrimary }: Props & { isPrimary?: boolean }): JSX.Element {
  const copy = useCopy(me);
  return (
    <button class={isPrimary ? 'primary' : ''} onClick={() => void copy(linkOf(sale))}>
      {usePublishTexts().copyLink}
    </button>
  );
}

function useCopy(me: Me): (content: string | HTMLCanvasElement) => Promise<void> {
  const t = usePublishTexts();
  return async (content) => {
    try {
      if (typeof content === 'string') await navigator.clipboard.writeText(content);
      else await navigator.clipboard.write([new ClipboardItem({ 'image/png': pngOf(content) })]);
    } catch {
      return say(t.notCopied); // Browsers may forbid it, and always do without https.
    }
    noteDone(me, 'share');
    say(t.copied);
  };
}

/** Large enough for a poster. */
const modulePx = 24;

/** Black on white, with the border that scanners need. */
function qrCodeOf(text: string): HTMLCanvasElement {
  const { data, size } = encode(text, { border: 4, ecc: 'M' });
  const canvas = Object.assign(document.createElement('canvas'), { width: size * modulePx, height: size * modulePx });
  const context = canvas.getContext('2d')!;
  for (const [y, row] of data.entries())
    for (const [x, isDark] of row.entries()) {
      context.fillStyle = isDark ? '#000' : '#fff';
      context.fillRect(x * modulePx, y * modulePx, modulePx, modulePx);
    }
  return canvas;
}

const pngOf = (canvas: HTMLCanvasElement): Promise<Blob> =>
  new Promise((resolve, reject) => canvas.toBlob((png) => (png ? resolve(png) : reject(new Error('No picture.')))));

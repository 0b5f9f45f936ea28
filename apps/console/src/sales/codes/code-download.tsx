import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Dialog } from '../../parts/confirm.js';
import { saveFile } from '../../parts/save-file.js';
import { useCodeTexts } from './codes-texts.js';
import type { Generated } from './generate-codes.js';

interface Props {
  codes: Generated;
  skuId: string;
  onClose: () => void;
}

/** Offers generated codes as a file. Until they are saved, Escape or a click beside the dialog first brings a warning. */
export function CodeDownload({ codes, skuId, onClose }: Props): JSX.Element {
  const t = useCodeTexts();
  const [isSaved, setSaved] = useState(false);
  const [isWarned, setWarned] = useState(false);
  const download = (): void => {
    saveFile(`codes-${skuId}.csv`, new Blob([codes.csv], { type: 'text/csv' }));
    setSaved(true);
  };
  return (
    <Dialog key={isWarned} title={t.added(codes.count)} onClose={isSaved || isWarned ? onClose : () => setWarned(true)}>
      <p>{t.forTill}</p>
      {isWarned && !isSaved && (
        <p class="notice warn" role="alert">
          {t.notDownloaded}
        </p>
      )}
      <div class="row end code-download">
        <button onClick={onClose}>{t.done}</button>
        <button class="primary" autofocus onClick={download}>
          {t.download}
        </button>
      </div>
    </Dialog>
  );
}

import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { copy } from '../parts/toast.js';
import { saveFile } from '../parts/save-file.js';
import { codesCsv, type Invitation } from './members.js';
import { useMemberTexts } from './members-texts.js';

const shownMax = 3;

/** Offers new codes. It is no dialog, because a click beside a dialog would close it, and the codes would be lost. */
export function GeneratedCodes({ codes, onDone }: { codes: readonly Invitation[]; onDone: () => void }): JSX.Element {
  const t = useMemberTexts();
  const [isKept, setKept] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => button.current?.focus(), []);
  const texts = codes.map(({ code }) => code);
  const download = (): void => {
    saveFile('invitation-codes.csv', new Blob([codesCsv(codes)], { type: 'text/csv' }));
    setKept(true);
  };
  const copyAll = (): void => {
    copy(texts.join('\n'), t.copied);
    setKept(true);
  };
  return (
    <div class="card shown-once" role="status">
      <h3>{t.generated(codes.length)}</h3>
      <p>{t.once}</p>
      <code>{[...texts.slice(0, shownMax), ...(texts.length > shownMax ? ['…'] : [])].join('\n')}</code>
      <div class="row end">
        {isKept && <button onClick={onDone}>{t.done}</button>}
        <button onClick={copyAll}>{t.copy}</button>
        <button ref={button} class="primary" onClick={download}>
          {t.download}
        </button>
      </div>
    </div>
  );
}

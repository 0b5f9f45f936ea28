import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Dialog } from '../parts/confirm.js';
import '../parts/dialog-form.css';
import { keysOf } from '../parts/keys-of.js';
import { CodeDownload } from './codes/code-download.js';
import { CodeFile } from './codes/code-file.js';
import './codes/codes.css';
import { useCodeTexts } from './codes/codes-texts.js';
import { GenerateCodes, type Generated } from './codes/generate-codes.js';
import { TypedCodes } from './codes/typed-codes.js';
import type { Voucher } from './codes/use-code-import.js';
import { useSalesTexts } from './sales-texts.js';

/** Gives a voucher codes that are generated, typed, or come from a file. */
export function AddCodes(props: Voucher & { onClose: () => void }): JSX.Element {
  const { item, onClose } = props;
  const t = useCodeTexts();
  const { addCodesTitle } = useSalesTexts();
  const [source, setSource] = useState<keyof typeof t.sources>('generated');
  const [generated, setGenerated] = useState<Generated | null>(null);
  if (generated) return <CodeDownload codes={generated} skuId={item.skuId} onClose={onClose} />;
  return (
    <Dialog title={addCodesTitle(item.title)} style="with-file" onClose={onClose}>
      <div class="code-sources" role="group" aria-label={t.source}>
        {keysOf(t.sources).map((one) => (
          <button key={one} name={one} aria-pressed={one === source} onClick={() => setSource(one)}>
            {t.sources[one]}
          </button>
        ))}
      </div>
      {source === 'generated' && <GenerateCodes {...props} onGenerated={setGenerated} />}
      {source === 'typed' && <TypedCodes {...props} />}
      {source === 'file' && <CodeFile {...props} />}
    </Dialog>
  );
}

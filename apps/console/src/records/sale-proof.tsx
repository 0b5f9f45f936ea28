import type { Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { call } from '../frame/api.js';
import { ErrorMessage } from '../parts/error-message.js';
import { saveFile } from '../parts/save-file.js';
import { readExport, zipOf, type ExportProgress, type ExportResult } from './export-files.js';
import { useRecordsTexts } from './records-texts.js';

/** Making the first page of an export of a large sale takes time. */
const patienceMs = 90_000;
/** How often a large export reports its progress. */
const waitSeconds = 3;

/** Downloads a sale's export as one file, and says how to verify it. The verifier must not come from the platform that it checks. */
export function SaleProof({ id }: { id: string }): JSX.Element {
  const t = useRecordsTexts();
  const [progress, setProgress] = useState<ExportProgress | null>(null);
  const [failure, setFailure] = useState<Exclude<ExportResult<Refusal>, { files: unknown }> | null>(null);
  const download = async (): Promise<void> => {
    setProgress({ lines: 0 });
    setFailure(null);
    const ask = (cursor: string | null) =>
      call(
        'exportSale',
        { path: { id }, query: { cursor: cursor ?? undefined, waitSeconds } },
        { timeoutMs: patienceMs },
      );
    const result = await readExport<Refusal>(ask, setProgress);
    if ('files' in result) saveFile(`proof-${id}.zip`, await zipOf(result.files));
    else setFailure(result);
    setProgress(null);
  };
  return (
    <section class="card sale-proof">
      <h2>{t.proof}</h2>
      <p class="about">{t.proofAbout}</p>
      {failure && 'error' in failure && <ErrorMessage error={failure.error} />}
      {failure && 'damaged' in failure && <p role="alert">{t.damaged(failure.damaged)}</p>}
      {failure && 'isTooLarge' in failure && <p role="alert">{t.tooLarge}</p>}
      <button aria-busy={progress !== null} onClick={() => progress === null && void download()}>
        {t.download}
        {progress &&
          ` · ${'lines' in progress ? t.preparing(progress.lines) : `${t.size(progress.bytes)} / ${t.size(progress.total)}`}`}
      </button>
      <p>{t.howToVerify}</p>
      <code>node verify.mjs .</code>
      <p class="about">{t.verifierAbout}</p>
    </section>
  );
}

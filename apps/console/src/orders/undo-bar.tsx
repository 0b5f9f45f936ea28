import { timeText, useLanguage } from '../parts/values.js';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { ErrorMessage } from '../parts/error-message.js';
import { say } from '../parts/toast.js';
import { useShared } from '../parts/shared.js';
import { useOrdersTexts } from './orders-texts.js';
import { lastDone, moveParcels, undoMs, type ParcelRow } from './parcels.js';
import { Results } from './results.js';

/** What was done with parcels in the last five minutes. It can be undone, because buyers are not told yet. */
export function UndoBar(): JSX.Element | null {
  const t = useOrdersTexts();
  const language = useLanguage();
  const done = useShared(lastDone);
  const { run, isBusy, error } = useAction();
  const [refused, setRefused] = useState<readonly ParcelRow[]>([]);
  useEffect(() => {
    if (!done) return;
    const timer = setTimeout(() => (lastDone.value = null), done.atMs + undoMs - Date.now());
    return () => clearTimeout(timer);
  }, [done]);
  const undo = async (): Promise<void> => {
    if (!done) return;
    const { rows, failure } = await moveParcels(run, 'undo', done.parcels);
    if (failure) return;
    lastDone.value = null;
    const back = rows.filter(({ result }) => result === 'moved');
    if (back.length > 0) say(t.undone(back.length));
    setRefused(rows.filter(({ result }) => result === 'refused'));
  };
  const notifyAt = done && timeText(new Date(done.atMs + undoMs).toISOString(), language);
  return (
    <>
      {done && (
        <div class="notice undo-bar" role="status">
          <span>
            <b>{t.done[done.step](done.parcels.length)}</b> {done.step !== 'packed' && t.toldAt(notifyAt!)}
          </span>
          <button aria-busy={isBusy} onClick={() => void undo()}>
            {t.undo}
          </button>
        </div>
      )}
      <ErrorMessage error={error} />
      {refused.length > 0 && <Results rows={refused} onClose={() => setRefused([])} />}
    </>
  );
}

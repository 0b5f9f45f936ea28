import { checkRaffleResult, type Client, type RaffleCheck, type Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { paragraph, useRaffleTexts } from './raffle-texts.js';

type State = { is: 'idle' | 'not-loaded' } | { is: 'running'; share: number } | { is: 'done'; result: RaffleCheck };

interface Check {
  state: State;
  start: () => void;
}

/** Checks the buyer's result in this browser, at a press. Leaving the page stops it. */
export function useCheck(client: Client, { id, entriesCloseAt }: Sale): Check {
  const [state, setState] = useState<State>({ is: 'idle' });
  const left = useMemo(() => new AbortController(), []);
  useEffect(() => () => left.abort(), []);
  const run = async (): Promise<void> => {
    const onProgress = (share: number): void => setState({ is: 'running', share });
    onProgress(0);
    const tools = await import('./cryptography.js').catch(() => null);
    const options = { entriesCloseAt, onProgress, signal: left.signal };
    const answer = tools && (await checkRaffleResult(client, id, { ...tools, ...options }));
    setState(answer?.ok ? { is: 'done', result: answer.value } : { is: 'not-loaded' });
  };
  return { state, start: () => void (state.is === 'running' || run()) };
}

export function CheckButton({ check: { state, start } }: { check: Check }): JSX.Element {
  const t = useRaffleTexts();
  return (
    <button aria-disabled={state.is === 'running'} onClick={start}>
      {state.is === 'running' ? t.checking : t.check}
    </button>
  );
}

/** The progress of the check, and then what it has found. The element is always there, so that screen readers announce its changes. */
export function CheckResult({ check: { state } }: { check: Check }): JSX.Element {
  const t = useRaffleTexts();
  const found = state.is === 'done' ? (state.result.failed ?? 'passed') : state.is;
  return (
    <div class="check" role="status" data-check={found}>
      {state.is === 'running' && <progress aria-label={t.checking} value={state.share} />}
      {state.is === 'not-loaded' && <p class="fault">{t.notChecked}</p>}
      {state.is === 'done' && <Verdict {...state.result} />}
    </div>
  );
}

function Verdict({ failed, beacon, place, raffle, entry }: RaffleCheck): JSX.Element {
  const t = useRaffleTexts();
  const round = raffle.beacon;
  return (
    <>
      {failed ? (
        <p class="fault">
          <strong>{t.wrong}</strong> {paragraph(t.failures[failed], t.failedHint)}
        </p>
      ) : (
        <>
          <p>
            <strong>{t.consistent}</strong>{' '}
            {paragraph(t.follows(entry.number ?? 0), t.place(place ?? 0), ...(beacon === 'none' ? [] : [t[beacon]]))}
          </p>
          <p>{t.notShown}</p>
          <ul>
            {[t.gaps.fixed, t.gaps.own, t.gaps.units, t.gaps.people].map((gap) => (
              <li key={gap}>{gap}</li>
            ))}
          </ul>
        </>
      )}
      {round && (
        <a
          href={`https://api.drand.sh/${encodeURIComponent(round.chain)}/public/${round.round}`}
          target="_blank"
          rel="noreferrer"
        >
          {t.atDrand(round.round)}
        </a>
      )}
    </>
  );
}

import type { Client, RaffleCheck, Sale } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { useCheckTexts } from './check-texts.js';
import { paragraph } from './raffle-texts.js';
import { Steering } from './steering.js';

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
    const response = tools && (await tools.checkRaffleResult(client, id, { ...tools, ...options }));
    setState(response?.ok ? { is: 'done', result: response.value } : { is: 'not-loaded' });
  };
  return { state, start: () => void (state.is === 'running' || run()) };
}

export function CheckButton({ check: { state, start } }: { check: Check }): JSX.Element {
  const t = useCheckTexts();
  return (
    <button aria-disabled={state.is === 'running'} onClick={start}>
      {state.is === 'running' ? t.checking : t.check}
    </button>
  );
}

/** The progress of the check, and then what it has found. The element is always there, so that screen readers announce its changes. */
export function CheckResult({ check: { state } }: { check: Check }): JSX.Element {
  const t = useCheckTexts();
  const found = state.is === 'done' ? (state.result.failed ?? 'passed') : state.is;
  return (
    <div class="check" role="status" data-check={found}>
      {state.is === 'running' && <progress aria-label={t.checking} value={state.share} />}
      {state.is === 'not-loaded' && <p class="fault">{t.notChecked}</p>}
      {state.is === 'done' && <Verdict {...state.result} />}
    </div>
  );
}

function Verdict(result: RaffleCheck): JSX.Element {
  const { verdict, fault, missing, steering, raffle, earlierItemId } = result;
  const t = useCheckTexts();
  const findings = useFindings(result);
  const { people, oneList, later, own, page } = t.notShown;
  const gaps = missing.map((gap) => t.missing[gap === 'result' && earlierItemId ? 'item' : gap]);
  const round = raffle.beacon;
  return (
    <>
      <p class={fault ? 'fault' : verdict}>
        <strong>{t.verdicts[verdict]}</strong> {paragraph(...(fault ? [t.faults[fault], t.failedHint] : findings))}
      </p>
      {missing.length > 0 && <Points title={t.missing.title} points={gaps} />}
      {steering && <Steering counts={steering} />}
      {!fault && (
        <Points
          title={t.notShown.title}
          points={[people, ...(raffle.format !== 2 ? [own] : missing.length > 0 ? [] : [oneList]), later, page]}
        />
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

/** One sentence for each thing that the check has shown. */
function useFindings({ missing, beacon, witness, entry, place, item }: RaffleCheck): string[] {
  const t = useCheckTexts();
  const { time } = useWords();
  const findings = [item ? t.listed : t.follows(entry.number ?? 0, place ?? 0)];
  // "Before the random value was known" needs a beacon whose times are known.
  if (witness && beacon === 'verified' && !missing.includes('witness'))
    findings.push(t.stamped(witness.authority, time(witness.at)));
  if (beacon === 'verified') findings.push(t.verified);
  if (item && !missing.includes('result'))
    findings.push(entry.state === 'WON' ? t.won(item.lowerWinners + 1) : t.lost(item.lowerWinners, item.units));
  return findings;
}

function Points({ title, points }: { title: string; points: string[] }): JSX.Element {
  return (
    <div>
      <p>{title}</p>
      <ul>
        {points.map((point) => (
          <li key={point}>{point}</li>
        ))}
      </ul>
    </div>
  );
}

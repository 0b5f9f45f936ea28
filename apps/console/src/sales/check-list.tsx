import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { Technical } from '../parts/technical.js';
import { ReasonText } from '../reasons/reason.js';
import './check-list.css';
import { useCheckTexts } from './checks-texts.js';

/** A row of the preflight. A warning of a sale is one with `ok` and `warning`. */
export type CheckRow = Schemas['Preflight']['rows'][number];

export const stateOf = ({ ok, warning }: CheckRow): 'good' | 'warned' | 'bad' =>
  ok ? (warning ? 'warned' : 'good') : 'bad';

/** Checks in a merchant's words, with the products that they name. */
export function CheckList({ rows }: { rows: readonly CheckRow[] }): JSX.Element {
  return (
    <ul class="check-list">
      {rows.map((row, at) => (
        <Check key={`${row.check} ${at}`} row={row} />
      ))}
    </ul>
  );
}

function Check({ row }: { row: CheckRow }): JSX.Element {
  const passed: Partial<Record<string, string>> = useCheckTexts().passed;
  const state = stateOf(row);
  return (
    <li class={`is-${state}`}>
      <span aria-hidden="true">{state === 'good' ? '✓' : '!'}</span>
      <div>
        {state === 'good' && !row.params ? (
          (passed[row.check] ?? <span lang="en">{row.detail}</span>)
        ) : (
          <ReasonText of={row} english={row.warning ?? row.detail} />
        )}
      </div>
    </li>
  );
}

/** Says that an approved sale is held back. Its checks say why. */
export function NotReady({ error }: { error: string }): JSX.Element {
  return (
    <div class="notice fault">
      <b>{useCheckTexts().notReady}</b>
      <Technical text={error} />
    </div>
  );
}

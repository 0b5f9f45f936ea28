import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { platformPhrases } from '../parts/platform.texts.js';
import { Technical } from '../parts/technical.js';
import { useLanguage } from '../parts/values.js';
import { reworded } from '../parts/words.js';
import { isUnchecked, productsIn } from './check-facts.js';
import './check-list.css';
import { useCheckTexts } from './checks.texts.js';
import { raffleWarnings } from './raffle/raffle.texts.js';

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
  const t = useCheckTexts();
  const language = useLanguage();
  const state = stateOf(row);
  const said = row.warning ?? row.detail;
  const [good, bad, warned = bad] = t.checks[row.check] ?? t.other;
  const products = productsIn(said).map(({ sku, row: line, short }) =>
    short ? t.short(sku, short.has, short.needs) : t.product(sku, line),
  );
  const explained: Record<string, string | null> = {
    'lost-data': reworded(platformPhrases, said, language),
    features: raffleWarnings.flatMap((phrase) => reworded([phrase], said, language) ?? []).join(' '),
  };
  const more = explained[row.check] ?? products.join(t.comma);
  return (
    <li class={`is-${state}`}>
      <span aria-hidden="true">{state === 'good' ? '✓' : '!'}</span>
      <div>
        <b>{state === 'bad' && isUnchecked(said) ? t.notChecked : { good, bad, warned }[state]}</b>
        {more && <small>{said.includes(', …') ? `${more} …` : more}</small>}
        {state !== 'good' && <Technical text={`${row.check}: ${said}`} />}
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

import type { ComponentChildren, JSX } from 'preact';

export type FactRow = readonly [name: string, value: ComponentChildren];

/** Names and values of one thing. Rows whose value is null are left out. */
export function Facts({ rows }: { rows: readonly FactRow[] }): JSX.Element {
  return (
    <dl class="facts card">
      {rows
        .filter(([, value]) => value !== null)
        .map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}

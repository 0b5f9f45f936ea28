import type { ComponentChildren, JSX, TargetedKeyboardEvent } from 'preact';
import { useId } from 'preact/hooks';
import './tabs.css';

interface Props {
  label: string;
  tabs: readonly { name: string; title: string; href: string }[];
  current: string;
  /** The content of the current tab. */
  children: ComponentChildren;
}

/** Tabs that each have an address. The arrow keys, Home and End move the focus, and Enter or Space opens a tab. */
export function Tabs({ label, tabs, current, children }: Props): JSX.Element {
  const id = useId();
  return (
    <>
      <div class="tabs" role="tablist" aria-label={label}>
        {tabs.map(({ name, title, href }) => (
          <a
            key={name}
            id={`${id}-${name}`}
            role="tab"
            href={href}
            tabIndex={name === current ? 0 : -1}
            aria-selected={name === current}
            aria-controls={id}
            onKeyDown={onKey}
          >
            {title}
          </a>
        ))}
      </div>
      <div key={current} id={id} class="tab-panel" role="tabpanel" tabIndex={0} aria-labelledby={`${id}-${current}`}>
        {children}
      </div>
    </>
  );
}

function onKey(event: TargetedKeyboardEvent<HTMLAnchorElement>): void {
  const { key, currentTarget: tab } = event;
  const all = [...tab.parentElement!.querySelectorAll('a')];
  const at = all.indexOf(tab);
  const moves: Partial<Record<string, number>> = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1, ' ': at };
  const to = moves[key];
  // Alt or Command with an arrow is the browser's Back and Forward.
  if (to === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  if (key === ' ') tab.click();
  else all.at(to % all.length)!.focus();
}

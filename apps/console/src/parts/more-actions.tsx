import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import './more-actions.css';

/** A button that reveals further buttons. They stay mounted while hidden, because each owns the dialog that it opens. */
export function MoreActions({ label, children }: { label: string; children: ComponentChildren }): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  const toggle = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (!isOpen) return;
    const stop = new AbortController();
    const close = (event: Event): void => {
      if (event instanceof KeyboardEvent ? event.key !== 'Escape' : event.target === toggle.current) return;
      if (event instanceof KeyboardEvent) toggle.current?.focus();
      setOpen(false);
    };
    for (const name of ['click', 'keydown']) addEventListener(name, close, { signal: stop.signal });
    return () => stop.abort();
  }, [isOpen]);
  return (
    <div class="more-actions">
      <button ref={toggle} aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        {label}
      </button>
      {/* A dialog returns the focus to where it was, and a hidden button can't take it. */}
      <div onClickCapture={({ currentTarget }) => currentTarget.querySelector('dialog') ?? toggle.current?.focus()}>
        {children}
      </div>
    </div>
  );
}

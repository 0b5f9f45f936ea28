import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { copy } from './toast.js';
import './dialog-form.css';

interface Props {
  title: string;
  secret: string;
  texts: Record<'done' | 'copy' | 'copied', string>;
  onDone: () => void;
  children: ComponentChildren;
}

/** Shows a new secret once. It is not a dialog, because a click outside would close it and lose the secret. */
export function Secret({ title, secret, texts, onDone, children }: Props): JSX.Element {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => button.current?.focus(), []);
  return (
    <div class="card shown-once" role="status">
      <h2>{title}</h2>
      <p>{children}</p>
      <code>{secret}</code>
      <div class="row end">
        <button onClick={onDone}>{texts.done}</button>
        <button ref={button} class="primary" onClick={() => copy(secret, texts.copied)}>
          {texts.copy}
        </button>
      </div>
    </div>
  );
}

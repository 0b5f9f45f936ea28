import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { usePartsTexts } from './parts-texts.js';
import { Shared, useShared } from './shared.js';

interface Toast {
  id: number;
  text: string;
  undo?: (() => unknown) | undefined;
}

const toasts = new Shared<readonly Toast[]>([]);
let last = 0;
/** Long enough to read it, and to decide about Undo. The time stops while the pointer or the focus is there. */
const shownMs = { plain: 6_000, undo: 12_000 };

/** Shows a short notice at the edge of the page. @param options.undo adds the button "Undo" */
export function say(text: string, { undo }: { undo?: () => unknown } = {}): void {
  const others = toasts.value.filter((toast) => toast.undo || toast.text !== text);
  toasts.value = [...others.slice(-2), { id: ++last, text, undo }];
}

/** Puts a text into the clipboard, and then shows a toast. */
export function copy(text: string, toast: string): void {
  void navigator.clipboard.writeText(text).then(() => say(toast));
}

const remove = (id: number): void => {
  toasts.value = toasts.value.filter((toast) => toast.id !== id);
};

export function Toasts(): JSX.Element {
  return (
    <div class="notices" role="status">
      {useShared(toasts).map((toast) => (
        <ToastCard key={toast.id} {...toast} />
      ))}
    </div>
  );
}

function ToastCard({ id, text, undo }: Toast): JSX.Element {
  const t = usePartsTexts();
  const [isHeld, setHeld] = useState(false);
  useEffect(() => {
    if (isHeld) return;
    const timer = setTimeout(() => remove(id), undo ? shownMs.undo : shownMs.plain);
    return () => clearTimeout(timer);
  }, [id, isHeld]);
  const hold = { onMouseEnter: () => setHeld(true), onMouseLeave: () => setHeld(false) };
  return (
    <p {...hold} onFocusIn={() => setHeld(true)} onFocusOut={() => setHeld(false)}>
      {text}
      {undo && (
        <button
          onClick={() => {
            remove(id);
            void undo();
          }}
        >
          {t.undo}
        </button>
      )}
    </p>
  );
}

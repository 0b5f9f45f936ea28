import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { usePartsTexts } from './parts.texts.js';
import { Shared, useShared } from './shared.js';

interface Notice {
  id: number;
  text: string;
  undo?: (() => unknown) | undefined;
}

const notices = new Shared<readonly Notice[]>([]);
let last = 0;
/** Long enough to read it, and to decide about Undo. The time stops while the pointer or the focus is there. */
const shownMs = { plain: 6_000, undo: 12_000 };

/** Shows a short notice at the edge of the page. @param options.undo adds the button "Undo" */
export function say(text: string, { undo }: { undo?: () => unknown } = {}): void {
  const others = notices.value.filter((notice) => notice.undo || notice.text !== text);
  notices.value = [...others.slice(-2), { id: ++last, text, undo }];
}

/** Puts a text into the clipboard, and then shows a notice. */
export function copy(text: string, notice: string): void {
  void navigator.clipboard.writeText(text).then(() => say(notice));
}

const remove = (id: number): void => {
  notices.value = notices.value.filter((notice) => notice.id !== id);
};

export function Notices(): JSX.Element {
  return (
    <div class="notices" role="status">
      {useShared(notices).map((notice) => (
        <NoticeCard key={notice.id} {...notice} />
      ))}
    </div>
  );
}

function NoticeCard({ id, text, undo }: Notice): JSX.Element {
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

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Dialog } from '../parts/confirm.js';
import { keysOfPage } from '../parts/keys.js';
import { useFrameTexts } from './frame-texts.js';

/** All keys that work on this page. */
export function KeyList({ onClose }: { onClose: () => void }): JSX.Element {
  const t = useFrameTexts();
  const [keys] = useState(keysOfPage);
  return (
    <Dialog title={t.keys} onClose={onClose}>
      <dl class="keys">
        {[...keys, ['Enter', t.keyOpen] as const, ['Esc', t.keyClose] as const].map(([key, does]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}

import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { useMailTexts } from './mails-texts.js';

/** Without `allow-scripts`, nothing in a mail can run. The same origin lets this page fill the frame. */
const sandbox = 'allow-same-origin allow-popups allow-popups-to-escape-sandbox';

/**
 * A mail's HTML in a frame. `srcdoc` would inherit the console's policy, which forbids inline styles, so the gateway
 * serves an empty page.
 */
export function MailFrame({
  html,
  language,
  isDark,
}: {
  html: string;
  language: string;
  isDark: boolean;
}): JSX.Element {
  const t = useMailTexts();
  const frame = useRef<HTMLIFrameElement>(null);
  const [loads, setLoads] = useState(0);
  useEffect(() => {
    const root = loads > 0 && frame.current?.contentDocument?.documentElement;
    if (!root) return;
    root.innerHTML = html;
    root.lang = language;
    for (const link of root.querySelectorAll('a')) Object.assign(link, { target: '_blank', rel: 'noreferrer' });
  }, [html, language, loads]);
  return (
    <iframe
      ref={frame}
      class={`mail-frame ${isDark ? 'dark' : ''}`}
      title={t.frame}
      sandbox={sandbox}
      src="./mail-frame"
      onLoad={() => setLoads((last) => last + 1)}
    />
  );
}

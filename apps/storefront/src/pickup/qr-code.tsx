import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { renderSVG } from 'uqr';

/** A text as a QR code. It is black on white in dark mode too, with the border that scanners need. */
export function QrCode({ text, label }: { text: string; label: string }): JSX.Element {
  const drawing = useMemo(() => renderSVG(text, { border: 4 }), [text]);
  return <div class="qr-code" role="img" aria-label={label} dangerouslySetInnerHTML={{ __html: drawing }} />;
}

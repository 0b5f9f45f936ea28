import { createHash } from 'node:crypto';
import type { StopPage } from '@floodgate/contracts';
import escapeHtml from 'escape-html';

/** The colours of the mails. */
const style = `
:root { color-scheme: light dark; }
body { margin: 0; padding: 10vh 12px; background: #f8f6f3; color: #1d1a16; font: 16px/1.5 system-ui, sans-serif; }
main { max-width: 480px; margin: 0 auto; padding: 24px 20px; border-radius: 16px; background: #fff; overflow-wrap: anywhere; }
h1 { margin: 0 0 12px; font-size: 24px; line-height: 1.25; }
p { margin: 0; }
button { margin-top: 20px; padding: 14px 24px; border: 0; border-radius: 12px; background: #b8330b; color: #fff; font: inherit; font-weight: 600; cursor: pointer; }
@media (prefers-color-scheme: dark) {
  body { background: #141210; color: #f4f0ea; }
  main { background: #201d1a; }
  button { background: #ff9470; color: #2b1006; }
}`;

export const stopPageHeaders = {
  'content-type': 'text/html; charset=utf-8',
  'content-security-policy': [
    "default-src 'none'",
    `style-src 'sha256-${createHash('sha256').update(style).digest('base64')}'`,
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; '),
};

/** The page needs no script, and no storefront. Its form posts to its own address. */
export const stopPageHtml = ({ language, heading, text, button }: StopPage): string => `<!doctype html>
<html lang="${escapeHtml(language)}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta name="robots" content="noindex">
<title>${escapeHtml(heading)}</title>
<style>${style}</style>
<main>
<h1>${escapeHtml(heading)}</h1>
<p>${escapeHtml(text)}</p>
${button === null ? '' : `<form method="post"><button>${escapeHtml(button)}</button></form>`}
</main>
</html>
`;

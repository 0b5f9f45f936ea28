import type { JSX } from 'preact';
import { Technical } from '../../parts/technical.js';
import { useWebhookTexts } from './webhooks-texts.js';

/** What a server has answered instead of accepting an event. The target of a redirect is usually the right address, so it is not folded up. */
export function ServerAnswer({ status, answer }: { status: number | null; answer: string }): JSX.Element | null {
  const t = useWebhookTexts();
  const target = status !== null && status < 400 && /^Location: (.+)/.exec(answer)?.[1];
  if (target) return <p class="redirect">{t.redirected(target)}</p>;
  return answer ? <Technical text={answer} /> : null;
}

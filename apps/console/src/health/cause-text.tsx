import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLanguage } from '../parts/values.js';
import { chineseCauseOf } from '../pipeline/cause-texts.js';
import { useHealthTexts } from './health-texts.js';

type Props = { cause: Schemas['HealthCause'] };

/** The English sentence is the gateway's own, and also stands in for a cause from a later release. */
export function CauseText({ cause }: Props): JSX.Element {
  const chinese = useLanguage() === 'zh-CN' && chineseCauseOf(cause);
  return chinese ? <span>{chinese}</span> : <span lang="en">{cause.text}</span>;
}

export function CauseError({ cause: { error } }: Props): JSX.Element | null {
  const t = useHealthTexts();
  return error ? (
    <p class="finding-facts cause-error">
      {t.error} <code lang="en">{error}</code>
    </p>
  ) : null;
}

/** A link if the installation knows where its runbooks are, and otherwise the path in the repository. */
export function Runbook({ cause: { runbook, runbookUrl } }: Props): JSX.Element {
  const path = <code>{runbook}</code>;
  return (
    <span class="runbook">
      {useHealthTexts().runbook}{' '}
      {runbookUrl ? (
        <a href={runbookUrl} target="_blank" rel="noreferrer">
          {path}
        </a>
      ) : (
        path
      )}
    </span>
  );
}

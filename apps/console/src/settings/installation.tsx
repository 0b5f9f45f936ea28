import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useQuery } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { Facts } from '../parts/facts.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Time } from '../parts/values.js';
import { useInstallationTexts } from './installation-texts.js';

type Finding = Schemas['Finding'];

const command = <code lang="en">floodgate doctor</code>;
const tones = { ok: 'good', warning: 'warn', failed: 'bad' } as const;

/** The last report of `floodgate doctor`. A browser cannot make its checks. */
export function Installation(): JSX.Element {
  const t = useInstallationTexts();
  const { value, error, reload } = useQuery('getDoctorReport', {});
  if (!value) return <ErrorMessage error={error} onRetry={reload} />;
  const { report } = value;
  if (!report)
    return (
      <Empty
        next={
          <p>
            {t.run} {command}
          </p>
        }
      >
        {t.never}
      </Empty>
    );
  const withResult = (wanted: Finding['result']): Finding[] =>
    report.findings.filter(({ result }) => result === wanted);
  const passed = withResult('ok');
  return (
    <>
      <Facts
        rows={[
          [t.result, <Result result={report.result} />],
          [t.checkedAt, <Time iso={report.checkedAt} />],
        ]}
      />
      <Findings findings={[...withResult('failed'), ...withResult('warning')]} />
      {passed.length > 0 && (
        <details open={report.result === 'ok'}>
          <summary>{t.passed(passed.length)}</summary>
          <Findings findings={passed} />
        </details>
      )}
      <p class="hint">
        {t.again} {command}
      </p>
    </>
  );
}

function Findings({ findings }: { findings: readonly Finding[] }): JSX.Element | null {
  const t = useInstallationTexts();
  if (findings.length === 0) return null;
  return (
    <ul class="findings">
      {findings.map(({ check, result, text, advice }) => (
        <li key={`${check} ${text}`}>
          <div class="row">
            <strong>{t.checks[check]}</strong>
            <Result result={result} />
          </div>
          <p lang="en">{withCode(text)}</p>
          {advice && (
            <p>
              <strong>{t.todo}</strong> <span lang="en">{withCode(advice)}</span>
            </p>
          )}
        </li>
      ))}
    </ul>
  );
}

function Result({ result }: Pick<Finding, 'result'>): JSX.Element {
  return <span class={`chip ${tones[result]}`}>{useInstallationTexts().results[result]}</span>;
}

/** The doctor puts commands between backticks. */
const withCode = (text: string): (string | JSX.Element)[] =>
  text.split('`').map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>));

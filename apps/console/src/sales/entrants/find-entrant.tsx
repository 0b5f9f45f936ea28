import type { Result, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useAction } from '../../parts/action.js';
import { ErrorMessage } from '../../parts/error-message.js';
import { Form, type Entered } from '../../parts/form.js';
import { PersonCases } from '../../support/person-timeline.js';
import { SaleFacts } from '../../support/sale-facts.js';
import '../../support/support.css';
import { useSupportTexts } from '../../support/support-texts.js';
import { useEntrantsTexts } from './entrants-texts.js';

/** Finds a person in one sale. What the merchant types is only sent in a request's body, so it never enters a URL or the history. */
export function FindEntrant({ sale }: { sale: Schemas['Sale'] }): JSX.Element {
  const t = useEntrantsTexts().find;
  const { find } = useSupportTexts();
  const { run, isBusy, error } = useAction();
  const [result, setResult] = useState<Result<Schemas['EntrantLookUp']> | null>(null);
  const lookUp = async ({ text }: Entered): Promise<void> => {
    if (isBusy) return;
    setResult(null);
    setResult(await run('lookUpEntrant', { path: { id: sale.id }, body: { accountId: text('accountId').trim() } }));
  };
  return (
    <section class="find-entrant">
      <h2>{t.title}</h2>
      <Form class="find-person" role="search" onSend={lookUp}>
        <input
          type="search"
          name="accountId"
          required
          aria-label={t.title}
          placeholder={t.placeholder}
          autocomplete="off"
          autocapitalize="off"
          spellcheck={false}
          autoCorrect="off"
        />
        <button type="submit" aria-busy={isBusy}>
          {find}
        </button>
      </Form>
      <ErrorMessage error={error} />
      {result?.ok &&
        result.value.items.map((timeline) => (
          <article key={timeline.accountId} class="person">
            <p role="status" dir="auto">
              <b>{timeline.accountId}</b> {!result.value.isFound && t.notFound}
            </p>
            <PersonCases timeline={timeline} />
            {!timeline.entries && <SaleFacts timeline={timeline} title={sale.title} />}
          </article>
        ))}
    </section>
  );
}

import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { call } from '../frame/api.js';
import type { PageProps } from '../frame/page.js';
import { useLoaded } from '../parts/use-query.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Form } from '../parts/form.js';
import { findPersons, type Person } from './find-persons.js';
import { ErasureReport, type Erasure } from './person-data.js';
import { PersonTimeline } from './person-timeline.js';
import './support.css';
import { useSupportTexts } from './support-texts.js';

const lastMax = 8;
/** The choices that belong to one person. */
const fresh = { saleId: null, shop: null };

/** One search field, then what happened to the buyer, and what to answer. */
export default function SupportPage({ place, me }: PageProps): JSX.Element {
  const t = useSupportTexts();
  const q = place.query['q'] ?? '';
  const [chosen] = place.parts;
  const key = chosen || q === '' ? null : `persons ${encodeURIComponent(q)}`;
  const { value: persons, error, reload } = useLoaded(key, () => findPersons(call, q));
  // Kept only while this page is open, because erasing a person can't reach the browser's storage.
  const [last, setLast] = useState<readonly Person[]>([]);
  const field = useRef<HTMLInputElement>(null);
  const only = persons?.length === 1 ? persons[0]! : null;
  const person = chosen
    ? (last.find(({ accountId }) => accountId === chosen) ?? { accountId: chosen, name: null })
    : only;
  const [erasure, setErasure] = useState<Erasure | null>(null);
  const forget = (erased: Erasure): void => {
    setErasure(erased);
    setLast([]);
    place.go([], { ...fresh, q: null });
  };
  useEffect(() => {
    if (person) setLast([person, ...last.filter(({ accountId }) => accountId !== person.accountId)].slice(0, lastMax));
    else field.current?.focus();
  }, [person?.accountId]);

  const links = (title: string, list: readonly Person[]): JSX.Element => (
    <section class="persons">
      <h2>{title}</h2>
      <ul>
        {list.map(({ accountId, name }) => (
          <li key={accountId}>
            <a class="card" href={place.link([accountId], fresh)}>
              <b dir="auto">{name ?? accountId}</b> {name && <small>{accountId}</small>}
            </a>
          </li>
        ))}
      </ul>
    </section>
  );
  return (
    <>
      <h1>{t.title}</h1>
      <Form class="find-person" role="search" onSend={({ text }) => place.go([], { ...fresh, q: text('q').trim() })}>
        <input
          key={q}
          ref={field}
          type="search"
          name="q"
          defaultValue={q}
          aria-label={t.search}
          placeholder={t.searchHint}
          autocomplete="off"
          spellcheck={false}
          autoCorrect="off"
        />
        <button class="primary" type="submit">
          {t.find}
        </button>
      </Form>
      <ErrorMessage error={error} onRetry={reload} />
      {!person && q !== '' && persons === null && !error && <p role="status">{t.looking}</p>}
      {!person && q === '' && erasure && <ErasureReport erasure={erasure} />}
      {!person && persons?.length === 0 && (
        <>
          <Empty next={t.nobodyHint}>{t.nobody}</Empty>
          <p class="look-up">
            <a href={place.link([q], fresh)}>{t.lookUp(q)}</a>
          </p>
        </>
      )}
      {!person && persons !== null && persons.length > 1 && links(t.several, persons)}
      {!person && q === '' && last.length > 0 && links(t.last, last)}
      {person && <PersonTimeline key={person.accountId} person={person} place={place} me={me} onErased={forget} />}
    </>
  );
}

import type { Client } from '@floodgate/client';
import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import css from '../look/sessions.css?inline';
import { addStyles } from '../look/styles.js';
import { useWords } from '../texts/words.js';
import { linkTo } from './route.js';
import { phaseOf } from './sale-link.js';
import { useSessions } from './sessions.js';

addStyles(css);

/** The activity of a sale, as the sale's page knows it. */
export interface ShownActivity {
  id: string;
  title: string;
  /** The sale that is a session of it. */
  saleId: string;
}

interface Props {
  client: Client;
  activity: ShownActivity;
  saleId: string;
}

/** Links to the sessions of an activity, each with its time and state. */
export function SessionLinks({ client, activity, saleId }: Props): JSX.Element | null {
  const { t, time } = useWords();
  const { sessions } = useSessions(client, activity.id);
  const list = useRef<HTMLUListElement>(null);
  const isLoaded = sessions !== null;
  useLayoutEffect(() => {
    const current = list.current?.querySelector<HTMLElement>('[aria-current]');
    // Only the list scrolls, not the page.
    if (current) list.current!.scrollLeft = current.offsetLeft - list.current!.offsetLeft - 16;
  }, [saleId, isLoaded]);
  // The buyer may have gone on to a sale that is no session. Its own page has not said so yet.
  const isOfSale = activity.saleId === saleId || sessions?.some(({ id }) => id === saleId);
  if (!sessions || !isOfSale) return null;
  return (
    <nav class="sessions" aria-label={activity.title}>
      <p dir="auto">{activity.title}</p>
      <ul ref={list}>
        {sessions.map((session) => (
          <li key={session.id} class={phaseOf(session)}>
            <a href={linkTo.sale(session.id)} aria-current={session.id === saleId ? 'page' : undefined}>
              {time(session.opensAt)}
              <span class="chip">{t.phases[phaseOf(session)]}</span>
            </a>
          </li>
        ))}
      </ul>
    </nav>
  );
}

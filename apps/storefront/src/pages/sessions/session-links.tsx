import type { Client, SaleSummary } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import css from '../../look/sessions.css?inline';
import { addStyles } from '../../look/styles.js';
import { useWords } from '../../texts/words.js';
import { goTo, linkTo } from '../route.js';
import { useSaleListTexts } from '../sale-list-texts.js';
import { isOpen, phaseOf } from '../sale-phase.js';
import { useFollowing } from './use-following.js';
import { useSessions } from './use-sessions.js';

addStyles(css);

/** The activity of a sale, as the sale's page knows it. */
export interface ShownActivity {
  id: string;
  title: string;
  /** The sale that is a session of it. */
  saleId: string;
}

/** The sessions above a sale in the storefront. */
export function StorefrontSessions({
  client,
  activity,
  saleId,
}: {
  client: Client;
  activity: ShownActivity;
  saleId: string;
}): JSX.Element | null {
  const { sessions } = useSessions(client, activity.id);
  // The buyer may have gone on to a sale that is no session. Its own page has not said so yet.
  const isOfSale = activity.saleId === saleId || sessions?.some(({ id }) => id === saleId);
  return sessions && isOfSale ? (
    <SessionLinks client={client} title={activity.title} sessions={sessions} saleId={saleId} />
  ) : null;
}

interface Props {
  client: Client;
  title: string;
  sessions: readonly SaleSummary[];
  saleId: string;
  /** For a shop's page, whose URL must not change. Without it, sessions are links to their pages. */
  onChoose?: (saleId: string) => void;
}

/** Leads to the sessions of an activity, each with its time and state, and follows them as they change. */
export function SessionLinks({ client, title, sessions, saleId, onChoose }: Props): JSX.Element {
  const { t, time } = useWords();
  const own = useSaleListTexts();
  const next = useFollowing(client, sessions, saleId, onChoose ?? ((id) => goTo(linkTo.sale(id), true)));
  const list = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    const current = list.current!.querySelector<HTMLElement>('[aria-current]');
    // Only the list scrolls, not the page.
    if (current) list.current!.scrollLeft = current.offsetLeft - list.current!.offsetLeft - 16;
  }, [saleId]);
  const link = (id: string, className: string, children: ComponentChildren): JSX.Element => {
    const props = { class: className, 'aria-current': id === saleId ? ('page' as const) : undefined, children };
    return onChoose ? <button {...props} onClick={() => onChoose(id)} /> : <a {...props} href={linkTo.sale(id)} />;
  };
  return (
    <div class="sessions">
      <nav aria-label={title}>
        <p dir="auto">{title}</p>
        <ul ref={list}>
          {sessions.map((session) => (
            <li key={session.id} class={phaseOf(session)}>
              {link(
                session.id,
                'session',
                <>
                  {time(session.opensAt)}
                  <span class="chip">{t.phases[phaseOf(session)]}</span>
                </>,
              )}
            </li>
          ))}
        </ul>
      </nav>
      <div role="status">
        {next &&
          link(
            next.id,
            'button next-session',
            isOpen(next) ? own.toOpenSession : own.toNextSession(time(next.opensAt)),
          )}
      </div>
    </div>
  );
}

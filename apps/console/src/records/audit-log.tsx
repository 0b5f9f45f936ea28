import { orderNumber } from '@floodgate/client';
import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { Time, useLanguage } from '../parts/values.js';
import { ListSection } from '../sections/list-section.js';
import { actionText } from './actions-texts.js';
import { loggedFieldText } from './logged-fields-texts.js';
import { useRecordsTexts } from './records-texts.js';

type Values = Record<string, unknown> | null;

/** Who did what, newest first. */
export function AuditLog({ place }: PageProps): JSX.Element {
  const t = useRecordsTexts();
  const language = useLanguage();
  // An order's ID is that of its sale, a dot and its own part.
  const titled = (id: string, title: string): string =>
    id.includes('.') ? `${t.orderNamed(orderNumber(id))} · ${title}` : title;
  return (
    <ListSection
      title={t.log}
      operation="listAuditLog"
      query={{ limit: 50 }}
      filters={[
        { name: 'accountId', label: t.person },
        { name: 'subject', label: t.subject },
      ]}
      place={place}
      empty={t.noLog}
      idOf={({ id }) => id}
      columns={[
        {
          title: t.action,
          show: ({ action, intact }) => (
            <>
              <b title={action}>{actionText(action, language)}</b>
              {!intact && (
                <>
                  {' '}
                  <span class="chip bad">{t.broken}</span>
                </>
              )}
            </>
          ),
        },
        {
          title: t.subject,
          show: ({ subject, subjectTitle, keyName }) => (
            <a href={place.link({ subject })} title={subject}>
              {subjectTitle === undefined ? named(subject, keyName) : titled(subject, subjectTitle)}
            </a>
          ),
        },
        {
          title: t.person,
          show: ({ accountId, keyName }) => (
            <a class="logged-user" href={place.link({ accountId })}>
              {named(accountId, keyName)}
            </a>
          ),
        },
        { title: t.at, show: ({ at }) => <Time iso={at} withSeconds /> },
        { title: t.reason, show: ({ reason }) => reason },
        { title: t.change, show: ({ before, after }) => <Changes before={valuesOf(before)} after={valuesOf(after)} /> },
      ]}
    />
  );
}

/** A key for machines is shown with its name. */
const named = (id: string, keyName: string | undefined): string =>
  keyName !== undefined && id.startsWith('key-') ? `${keyName} (${id})` : id;

const valuesOf = (state: unknown): Values => (state && typeof state === 'object' ? { ...state } : null);

/** More values are in the answer of the API. */
const changesMax = 4;

function Changes({ before, after }: { before: Values; after: Values }): JSX.Element | null {
  const language = useLanguage();
  const names = [...new Set([...Object.keys(before ?? {}), ...Object.keys(after ?? {})])].filter(
    (name) => text(before?.[name]) !== text(after?.[name]),
  );
  if (names.length === 0) return null;
  return (
    <ul class="changed-fields quoted">
      {names.slice(0, changesMax).map((name) => (
        <li key={name}>
          <span title={name}>{loggedFieldText(name, language)}</span>:{' '}
          {before && name in before && `${text(before[name])} → `}
          {text(after?.[name])}
        </li>
      ))}
      {names.length > changesMax && <li>…</li>}
    </ul>
  );
}

function text(value: unknown): string {
  const written = typeof value === 'string' ? value : (JSON.stringify(value) ?? '-');
  return written.length > 80 ? `${written.slice(0, 79)}…` : written;
}

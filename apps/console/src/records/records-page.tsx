import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { Sections, type Section } from '../sections/sections.js';
import { AuditLog } from './audit-log.js';
import { useRecordsTexts } from './records-texts.js';
import { Settlements } from './settlements.js';
import { Verdicts } from './verdicts.js';
import './records.css';

/** What auditors read: nothing here changes a sale. */
export default function RecordsPage(props: PageProps): JSX.Element {
  const t = useRecordsTexts();
  const rows: readonly Section[] = [
    { path: 'verdicts', title: t.verdicts, about: t.verdictsAbout, show: Verdicts },
    { path: 'log', title: t.log, about: t.logAbout, show: AuditLog },
    { path: 'settlements', title: t.settlements, about: t.settlementsAbout, show: Settlements },
  ];
  const { parts } = props.place;
  // `#/records/SALE` is the verdict of a sale: other pages link to it.
  const isSale = parts[0] !== undefined && !rows.some(({ path }) => path === parts[0]);
  const place = isSale ? { ...props.place, parts: ['verdicts', ...parts] } : props.place;
  return <Sections title={t.title} rows={rows} me={props.me} place={place} />;
}

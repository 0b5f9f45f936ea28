import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { GroupPage } from './group-page.js';
import { DeadLetterPage } from './dead-letter-page.js';
import { Overview } from './overview.js';
import { RetryingPage } from './retrying-page.js';
import { RunPage } from './run-page.js';
import '../sections/sections.css';
import './queues.css';

const pages: Readonly<Record<string, (props: PageProps) => JSX.Element>> = {
  group: GroupPage,
  letter: DeadLetterPage,
  retrying: RetryingPage,
  run: RunPage,
};

/** What waits between the services: messages that could not be processed, orders that cannot proceed, and all queues. */
export default function QueuesPage(props: PageProps): JSX.Element {
  const Page = pages[props.place.parts[0] ?? ''] ?? Overview;
  return <Page {...props} />;
}

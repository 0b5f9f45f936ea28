import type { JSX } from 'preact';
import type { PageProps } from '../frame/page.js';
import { DeadLetterPage } from '../queues/dead-letter-page.js';
import { GroupPage } from '../queues/group-page.js';
import { Overview } from '../queues/overview.js';
import { RetryingPage } from '../queues/retrying-page.js';
import { RunPage } from '../queues/run-page.js';
import { Backlogs } from './backlogs.js';
import { Pipeline } from './pipeline.js';
import '../sections/sections.css';
import '../queues/queues.css';
import './pipeline.css';

const pages: Readonly<Record<string, (props: PageProps) => JSX.Element>> = {
  group: GroupPage,
  letter: DeadLetterPage,
  retrying: RetryingPage,
  run: RunPage,
};

/** The live picture of the pipeline. The lists below it load separately, because they fail in the outages it has to show. */
export default function PipelinePage(props: PageProps): JSX.Element {
  const Page = pages[props.place.parts[0] ?? ''];
  if (Page) return <Page {...props} />;
  return (
    <>
      <Pipeline />
      <Overview {...props} />
      <Backlogs />
    </>
  );
}

import type { JSX } from 'preact';
import { addressOf } from '../frame/place.js';
import { call } from '../frame/api.js';
import { may } from '../frame/may.js';
import type { PageProps } from '../frame/page.js';
import { useLoaded } from '../parts/answer.js';
import { Empty } from '../parts/empty.js';
import { Fault } from '../parts/fault.js';
import { timeText, useLanguage } from '../parts/values.js';
import { FirstSteps } from './first-steps.js';
import './start.css';
import { useStartTexts } from './start.texts.js';
import { readWork, type Task } from './tasks.js';

const lookAgainMs = 60_000;

/** What waits for this person, the most urgent first. */
export default function StartPage({ me }: PageProps): JSX.Element {
  const t = useStartTexts();
  const language = useLanguage();
  const read = async () => ({ ok: true, value: await readWork(call, me) }) as const;
  const { value: work, reload } = useLoaded(`work of ${me.accountId}`, read, { everyMs: lookAgainMs });
  const next = work?.next;
  const opening = next ? t.nextOpening(next.title, timeText(next.opensAt, language)) : t.noOpening;
  return (
    <>
      <h1>{t.title}</h1>
      {may(me, 'createSale') && <FirstSteps me={me} />}
      <Fault fault={work?.fault ?? null} onRetry={reload} />
      {work?.tasks.length === 0 && !work.fault && <Empty next={opening}>{t.nothing}</Empty>}
      {work && work.tasks.length > 0 && (
        <>
          <ul class="tasks card">
            {work.tasks.map((task) => (
              <TaskRow key={'sale' in task ? `${task.kind} ${task.sale.id}` : task.kind} task={task} />
            ))}
          </ul>
          <p class="when">{opening}</p>
        </>
      )}
    </>
  );
}

/** Which page solves a task. */
function linkOf(task: Task): string {
  switch (task.kind) {
    case 'to-ship':
      return addressOf('orders', [], { state: 'PAID', delivery: 'open' });
    case 'buyer-withdrawals':
      return addressOf('orders', [], { buyerWithdrawal: 'open' });
    case 'refunds-late':
      return addressOf('orders', [], { state: 'REFUNDING' });
    case 'dead-letters':
    case 'stuck-orders':
      return addressOf('queues');
    case 'ended':
      return addressOf('records', [task.sale.id]);
    default:
      return addressOf('sales', [task.sale.id]);
  }
}

const urgent: readonly Task['kind'][] = [
  'dead-letters',
  'stuck-orders',
  'refunds-late',
  'buyer-withdrawals',
  'not-ready',
  'rejected',
];

function TaskRow({ task }: { task: Task }): JSX.Element {
  const t = useStartTexts();
  const title = 'sale' in task ? t.sentences[task.kind](task.sale.title) : t.counts[task.kind](task.count, task.isMore);
  return (
    <li class={urgent.includes(task.kind) ? 'urgent' : ''}>
      <div>
        <h2 dir="auto">{title}</h2>
        <p class="when">{useDetail(task)}</p>
      </div>
      <a class="button" href={linkOf(task)}>
        {t.actions[task.kind]}
      </a>
    </li>
  );
}

function useDetail(task: Task): string {
  const t = useStartTexts();
  const language = useLanguage();
  if ('count' in task) return task.since ? t.since(timeText(task.since, language)) : '';
  const { opensAt, closesAt, rejectionReason } = task.sale;
  if (task.kind === 'ended') return t.ended(timeText(closesAt, language));
  const opens = t.opens(timeText(opensAt, language));
  const reason = task.kind === 'not-ready' ? task.checks.map(({ detail }) => detail).join(' ') : rejectionReason;
  return [reason, opens].filter(Boolean).join(' · ');
}

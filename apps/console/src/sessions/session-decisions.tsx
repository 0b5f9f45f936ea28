import type { Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { may } from '../frame/may.js';
import type { Me } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { Confirm } from '../parts/confirm.js';
import { DialogForm } from '../parts/dialog-form.js';
import { Field } from '../parts/field.js';
import type { Entered } from '../parts/form.js';
import { say } from '../parts/toast.js';
import { useApprovalTexts } from '../sales/publish/approval-texts.js';
import { isUnclosed } from './series.js';
import { useSessionTexts } from './sessions-texts.js';

interface Props {
  activity: Schemas['Activity'];
  me: Me;
  /** Whether this person has submitted the session on the page. Then another person must decide. */
  isSubmitter: boolean;
}

/** Submits, approves or rejects all unclosed sessions together. */
export function SessionDecisions({ activity, me, isSubmitter }: Props): JSX.Element | null {
  const t = useSessionTexts();
  const [isRejecting, setRejecting] = useState(false);
  const path = { id: activity.id };
  const unclosed = activity.sessions.filter(isUnclosed);
  const drafts = unclosed.filter(({ state }) => state === 'DRAFT' || state === 'REJECTED');
  const submitted = unclosed.filter(({ state }) => state === 'SUBMITTED');
  const units = submitted.reduce((sum, session) => sum + session.units, 0);
  const maySubmit = drafts.length > 0 && may(me, 'submitActivity', activity);
  const mayDecide = submitted.length > 0 && !isSubmitter && may(me, 'approveActivity', activity);
  if (may(me, 'publishActivity', activity))
    return <PublishSessions activity={activity} waiting={[...drafts, ...submitted]} />;
  if (!maySubmit && !mayDecide) return null;
  return (
    <>
      {mayDecide && drafts.length > 0 && <p class="notice warn">{t.incomplete(drafts.length)}</p>}
      <div class="row">
        {maySubmit && (
          <Confirm
            title={t.submitTitle(activity.title)}
            action={t.submit(drafts.length)}
            isPrimary
            onConfirm={(run) => run('submitActivity', { path })}
            done={t.submitted}
          >
            <p>{t.submitHint}</p>
          </Confirm>
        )}
        {mayDecide && drafts.length === 0 && (
          <Confirm
            title={t.approveTitle(activity.title)}
            action={t.approve(submitted.length)}
            isPrimary
            onConfirm={(run) => run('approveActivity', { path, query: { revision: activity.revision } })}
            done={t.approved}
          >
            <p>{t.approveHint(units)}</p>
          </Confirm>
        )}
        {mayDecide && (
          <button name="reject" onClick={() => setRejecting(true)}>
            {t.reject(submitted.length)}
          </button>
        )}
      </div>
      {isRejecting && <Reject activity={activity} count={submitted.length} onClose={() => setRejecting(false)} />}
    </>
  );
}

function PublishSessions({
  activity,
  waiting,
}: Pick<Props, 'activity'> & { waiting: Props['activity']['sessions'] }): JSX.Element | null {
  const t = useApprovalTexts();
  const { approveHint } = useSessionTexts();
  if (waiting.length === 0) return null;
  const shown = { path: { id: activity.id }, query: { revision: activity.revision } };
  return (
    <div class="row">
      <Confirm
        title={t.publishSessionsTitle(activity.title)}
        action={t.publishSessions(waiting.length)}
        isPrimary
        onConfirm={(run) => run('publishActivity', shown)}
        done={t.published}
      >
        <p>{approveHint(waiting.reduce((sum, { units }) => sum + units, 0))}</p>
      </Confirm>
    </div>
  );
}

function Reject({
  activity,
  count,
  onClose,
}: Pick<Props, 'activity'> & { count: number; onClose: () => void }): JSX.Element {
  const t = useSessionTexts();
  const { run, isBusy, error } = useAction();
  const [isEmpty, setEmpty] = useState(false);
  const reject = async ({ text }: Entered): Promise<void> => {
    const reason = text('reason').trim();
    setEmpty(reason === '');
    if (reason === '' || !(await run('rejectActivity', { path: { id: activity.id }, body: { reason } })).ok) return;
    say(t.rejected);
    onClose();
  };
  return (
    <DialogForm
      title={t.rejectTitle(activity.title)}
      action={t.reject(count)}
      onSend={reject}
      isBusy={isBusy}
      error={error}
      onClose={onClose}
    >
      <Field label={t.reason} error={isEmpty ? t.noReason : null}>
        <textarea name="reason" maxLength={1_000} />
      </Field>
    </DialogForm>
  );
}

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { PageProps } from '../frame/page.js';
import { useAction } from '../parts/action.js';
import { useQuery } from '../parts/use-query.js';
import { Confirm } from '../parts/confirm.js';
import { Empty } from '../parts/empty.js';
import { ErrorMessage } from '../parts/error-message.js';
import { Input } from '../parts/field.js';
import { isoOf } from '../parts/local-time.js';
import { say } from '../parts/toast.js';
import { Time } from '../parts/values.js';
import { Facts } from '../parts/facts.js';
import { Filters } from '../sections/filters.js';
import { useSectionTexts } from '../sections/sections-texts.js';
import { useSettingsTexts } from './settings-texts.js';

/** Whether an account is blocked, and the way to change it. */
export function BlockList({ place }: PageProps): JSX.Element {
  const t = useSettingsTexts();
  const { reason } = useSectionTexts();
  const account = place.query['account'] ?? '';
  const path = { accountId: account };
  const { value: block, error, reload } = useQuery('getBlockedAccount', account !== '' && { path });
  const { run } = useAction();
  const isFree = error?.code === 'NOT_FOUND';
  const lift = async (): Promise<void> => {
    if (!block || !(await run('unblockAccount', { path })).ok) return;
    const body = { reason: block.reason ?? undefined, until: block.until };
    say(t.lifted, { undo: () => run('blockAccount', { path, body }) });
  };
  return (
    <>
      <Filters rows={[{ name: 'account', label: t.account, required: true }]} place={place} />
      {!isFree && <ErrorMessage error={error} onRetry={reload} />}
      {isFree && <Empty next={<BlockAccount account={account} />}>{t.notBlocked(account)}</Empty>}
      {block && !error && (
        <>
          <Facts
            rows={[
              [t.account, block.accountId],
              [t.blockedUntil, block.until ? <Time key="until" iso={block.until} /> : t.forEver],
              [reason, block.reason],
              [t.blockedBy, block.actor],
              [t.since, <Time key="since" iso={block.blockedAt} />],
            ]}
          />
          <button onClick={() => void lift()}>{t.lift}</button>
        </>
      )}
    </>
  );
}

function BlockAccount({ account }: { account: string }): JSX.Element {
  const t = useSettingsTexts();
  const { reason: reasonLabel } = useSectionTexts();
  const { run } = useAction();
  const [reason, setReason] = useState('');
  const [until, setUntil] = useState('');
  const path = { accountId: account };
  const block = () =>
    run('blockAccount', { path, body: { reason: reason || undefined, until: until ? isoOf(until) : null } });
  return (
    <Confirm title={t.blockTitle(account)} action={t.block} isDangerous onConfirm={block}>
      <p>{t.blockEffect}</p>
      <Input label={reasonLabel} value={reason} maxLength={1_000} onText={setReason} />
      <Input label={t.until} hint={t.untilHint} type="datetime-local" value={until} onText={setUntil} />
    </Confirm>
  );
}

import type { Refusal, Result } from '@floodgate/client';
import { useState } from 'preact/hooks';
import { useAction } from '../parts/action.js';
import { say } from '../parts/toast.js';
import { useMemberTexts } from './members-texts.js';
import type { Invitation } from './members.js';

/** So many fit into one request, whatever their length. */
const partMax = { accounts: 4_000, codes: 1_000 };

interface Adding {
  /** @returns whether all were stored. If not, the same list can be sent again. */
  addAccounts: (accounts: readonly string[]) => Promise<boolean>;
  addCodes: (codes: readonly Invitation[]) => Promise<boolean>;
  isBusy: boolean;
  error: Refusal | null;
}

/** Adds to the audience of a sale in parts, and says how many were new. */
export function useAdding(saleId: string): Adding {
  const t = useMemberTexts();
  const { run, error } = useAction();
  const [isBusy, setBusy] = useState(false);
  const path = { id: saleId };
  async function add<Entry>(
    kind: keyof typeof partMax,
    entries: readonly Entry[],
    send: (part: Entry[]) => Promise<Result<{ added: number }>>,
  ): Promise<boolean> {
    let added = 0;
    setBusy(true);
    try {
      for (let at = 0; at < entries.length; at += partMax[kind]) {
        const response = await send(entries.slice(at, at + partMax[kind]));
        if (!response.ok) return false;
        added += response.value.added;
      }
    } finally {
      setBusy(false);
    }
    say(t.added[kind](added) + (added < entries.length ? t.known(entries.length - added) : ''));
    return true;
  }
  return {
    addAccounts: (all) => add('accounts', all, (accounts) => run('importAudience', { path, body: { accounts } })),
    addCodes: (all) => add('codes', all, (codes) => run('addAudienceCodes', { path, body: { codes } })),
    isBusy,
    error,
  };
}

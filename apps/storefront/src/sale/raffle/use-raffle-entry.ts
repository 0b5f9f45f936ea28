import {
  enterRaffle,
  getRaffleEntry,
  withdrawRaffleEntry,
  type RaffleEntry,
  type Refusal,
  type TotalOptions,
} from '@floodgate/client';
import { deviceStorage, useStoredState } from '@floodgate/pages';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isOwnLogin, isShopLogin, type Logins } from '../../login/logins.js';
import { sendLanguage } from '../../login/mail-language.js';
import type { EmitStep } from '../sale-steps.js';
import { hasUpdate } from './stage.js';
import type { WatchedRaffle } from './use-raffle.js';

/** A press that has waited longer for the login was probably forgotten. */
const forgottenMs = 30 * 60_000;
/** The pause after a failed request for the entry. Up to as much again is added at random. */
const againMs = 10_000;

/** A press on the button of an item, or without an item on "Withdraw". */
interface Press {
  itemId: string | null;
  accepted: TotalOptions;
  isBusy: boolean;
  refusal: Refusal | null;
}

/** A press that waits for the login. */
interface EarlyPress extends TotalOptions {
  itemId: string;
  atMs: number;
}

export interface Entering {
  /** Undefined until it is known, and for guests. */
  entry: RaffleEntry | null | undefined;
  /** The last press of this account. */
  press: Press | null;
  /** Why the entry may be out of date. */
  outdated: Refusal | null;
  /** Whether a guest has pressed a button. */
  needsLogin: boolean;
  enter: (itemId: string, accepted: TotalOptions) => void;
  withdraw: () => void;
  forgetLogin: () => void;
}

interface Options {
  saleId: string;
  logins: Logins;
  account: string | null | undefined;
  emit: EmitStep;
}

/** The buyer's entry, and what changes it. A press without a login continues after the login, unless the account has an entry. */
export function useRaffleEntry({ saleId, logins, account, emit }: Options, watched: WatchedRaffle): Entering {
  const { client } = logins;
  const { entry, outdated, read, show } = useOwnEntry(logins, saleId, account, watched);
  const [press, setPress] = useState<(Press & { account: string }) | null>(null);
  // The link of a login mail opens another tab.
  const [pressed, setEarly] = useStoredState<EarlyPress | null>(`floodgate enter ${saleId}`, null, deviceStorage);
  const early = pressed && Date.now() - pressed.atMs < forgottenMs ? pressed : null;
  const own = press?.account === account ? press : null;
  useEffect(() => setPress(null), [account]);

  const act = async (itemId: string | null, accepted: TotalOptions = {}): Promise<void> => {
    if (!account || own?.isBusy) return;
    setPress({ account, itemId, accepted, isBusy: true, refusal: null });
    const entered = itemId === null ? null : await enterRaffle(client, saleId, itemId, accepted);
    const response = entered ?? (await withdrawRaffleEntry(client, saleId));
    if (entered?.ok) show(entered.value);
    // A refusal may mean that the page is behind, or that a response was lost.
    else await read();
    if (!response.ok) emit('refused', response);
    setPress({ account, itemId, accepted, isBusy: false, refusal: response.ok ? null : response });
    watched.look();
    // The result comes by mail. After a shop's own login, the platform may not know the buyer's time zone.
    if (entered?.ok) await sendLanguage(client);
  };
  const enter: Entering['enter'] = (itemId, { maxTotal }) => {
    if (account !== null) return void act(itemId, { maxTotal });
    setEarly({ itemId, maxTotal, atMs: Date.now() });
    if (isShopLogin(logins)) logins.ask();
  };
  useEffect(() => {
    if (!early || entry === undefined || !isOwnLogin(logins)) return;
    setEarly(null);
    if (entry === null) enter(early.itemId, early);
  }, [entry === undefined]);
  // A press must not outlast a logout, or it would enter for the next account.
  useEffect(() => (account ? () => setEarly(null) : undefined), [account]);
  return {
    entry,
    press: own,
    outdated,
    needsLogin: account === null && early !== null,
    enter,
    withdraw: () => void act(null),
    forgetLogin: () => setEarly(null),
  };
}

/** Reads the entry after a login, when the buyer comes back to the tab, and when the raffle shows that it has changed. */
function useOwnEntry(
  { client }: Logins,
  saleId: string,
  account: Options['account'],
  { raffle, stage }: WatchedRaffle,
) {
  const [known, setKnown] = useState<{ account: Options['account']; entry: RaffleEntry | null }>();
  const [outdated, setOutdated] = useState<Refusal | null>(null);
  const entry = account && known?.account === account ? known.entry : undefined;
  /** Rises with each request and each change, so that an older answer is ignored. */
  const turn = useRef(0);
  const current = useRef(account);
  current.current = account;

  const show = (found: RaffleEntry | null): void => {
    if (account !== current.current) return;
    turn.current++;
    setKnown({ account, entry: found });
    setOutdated(null);
  };
  const read = async (): Promise<void> => {
    if (account !== current.current) return;
    const mine = ++turn.current;
    const response = await getRaffleEntry(client, saleId);
    if (mine !== turn.current) return;
    if (response.ok) show(response.value);
    else setOutdated(response);
  };
  const readIfShown = (): void => void (document.hidden || read());
  // Nobody has an entry before the opening, so the pages that wait for it do not all ask at that moment.
  const isUpcoming = stage === 'upcoming';
  useEffect(() => {
    turn.current++;
    setOutdated(null);
    if (!account) return;
    if (isUpcoming) show(null);
    else void read();
  }, [account]);
  useEffect(() => {
    if (!account || isUpcoming) return undefined;
    document.addEventListener('visibilitychange', readIfShown);
    addEventListener('online', readIfShown);
    return () => {
      document.removeEventListener('visibilitychange', readIfShown);
      removeEventListener('online', readIfShown);
    };
  }, [account, isUpcoming]);
  useEffect(() => {
    if (entry && raffle && hasUpdate(entry, raffle)) void read();
  }, [raffle]);
  useEffect(() => {
    if (!outdated) return undefined;
    const timer = setTimeout(readIfShown, againMs * (1 + Math.random()));
    return () => clearTimeout(timer);
  }, [outdated]);
  return { entry, outdated, read, show };
}

import type { UntypedCall } from '@floodgate/contracts';

/** A parameter that is null is left out, so a test can pass the `nextCursor` of a page as it is. */
type Parts<Call> = {
  [Part in keyof Call]?: Part extends 'query' ? { [Name in keyof Call[Part]]?: Call[Part][Name] | null } : Call[Part];
};

/** A call as the gateway forwards it, with the parts that a test needs. Without an `actor`, the caller has no rights. */
export function callOf<Call extends object>(parts: NoInfer<Parts<Call>>): Call {
  const { query = {}, ...others } = parts as Partial<UntypedCall>;
  const call: UntypedCall = {
    actor: { accountId: 'test', roles: [] },
    nowMs: Date.now(),
    path: {},
    query: Object.fromEntries(Object.entries(query).filter(([, value]) => value !== null)),
    headers: {},
    ...others,
  };
  return call as Call;
}

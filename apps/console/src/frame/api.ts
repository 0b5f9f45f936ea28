import type { Page, RequestOptions, Result } from '@floodgate/client';
import type { AuditLogEntryView, AuditView, DeadLetterView, SwitchView } from '@floodgate/contracts';
import type { OperationResponse, InputOf, OperationName, UrlInputOf } from '@floodgate/contracts/api';
import { requestOf } from '@floodgate/contracts/api';
import { client } from './login.js';

/** OpenAPI leaves some fields of these answers open. The views of the services have all of them. */
interface FullResponses {
  auditSale: AuditView;

  getDeadLetter: DeadLetterView;
  listAuditLog: Page<AuditLogEntryView>;
  listDeadLetters: Page<DeadLetterView>;
  listSwitches: Page<SwitchView>;
}

export type Output<N extends OperationName> = N extends keyof FullResponses ? FullResponses[N] : OperationResponse<N>;
/** The `path`, `query` and `body` of an operation. A `Blob` is sent unchanged, with its type. */
export type Input<N extends OperationName> = InputOf<N> | (UrlInputOf<N> & { body: Blob });

/** The operations that return a list, and the rows of such a list. */
export type ListName = { [N in OperationName]: Output<N> extends Page<unknown> ? N : never }[OperationName];
export type RowOf<N extends ListName> = Output<N> extends Page<infer Row> ? Row : never;

/** Sends one request, without retries. It never throws. */
export function call<N extends OperationName>(
  name: N,
  input: Input<N>,
  options: Pick<RequestOptions, 'key' | 'signal' | 'timeoutMs'> = {},
): Promise<Result<Output<N>>> {
  const { method, url } = requestOf<N>(name, input);
  return client.request(url, { ...options, method, body: 'body' in input ? input.body : undefined });
}
export type Call = typeof call;

/** The raw response, for files and event streams. Throws if there is none. */
export const open = <N extends OperationName>(name: N, input: UrlInputOf<N>, accept: string, signal?: AbortSignal) =>
  client.open(requestOf(name, input).url, { accept, signal });

import { Failure, type Problem } from '../failure.js';

/** Reads an unsuccessful answer. One without a problem document gets the text of its status. */
export function problemOf(status: number, body: unknown): Problem {
  const { code, detail, reason, requestId, errors, rights } = (
    typeof body === 'object' && body !== null ? body : {}
  ) as Record<string, unknown>;
  return {
    status,
    code: typeof code === 'string' ? code : `HTTP_${status}`,
    detail: typeof detail === 'string' ? detail : '',
    ...(typeof reason === 'string' ? { reason } : {}),
    ...(typeof requestId === 'string' ? { requestId } : {}),
    ...(Array.isArray(errors) ? { errors: errors as Problem['errors'] & object } : {}),
    ...(Array.isArray(rights) ? { rights: rights.map(String) } : {}),
  };
}

/** 4xx means refused and nothing changed. After any other error, a change may or may not have been made. */
export function refusal(method: string, problem: Problem, retryAfter: string | null): Failure {
  const errors = (problem.errors ?? []).map(({ path, message }) => `${path || 'body'} ${message}`);
  const why = errors.length > 0 ? errors.join('; ') : problem.detail;
  const words = `${problem.code}${why ? `: ${why}` : ''}`;
  const later = retryAfter !== null && /^\d+$/.test(retryAfter) ? `; try again in ${retryAfter} s` : '';
  const hint = problem.status === 401 ? ' (the token is invalid or has expired)' : '';
  if (problem.status >= 400 && problem.status < 500) return new Failure('refused', `${words}${hint}${later}`, problem);
  const maybe = method === 'GET' ? '' : '; the request may have gone through, so check before retrying';
  return new Failure('unknown', `${words}${maybe}${later}`, problem);
}

/**
 * The types of responses. `gone`: the instance is stopping, and its queue will be deleted. `takesBundles` is in the reply to a call for
 * instances; an instance of an earlier release does not say it, and gets each request alone. Without
 * `takesCalls`, it gets forwarded operations as released requests.
 */
export type ReplyBody =
  | { value: unknown; takesBundles?: true; takesCalls?: true }
  | { error: string }
  | { gone: string };

export function readReply(content: Buffer): ReplyBody {
  try {
    return JSON.parse(content.toString('utf8')) as ReplyBody;
  } catch {
    return { error: 'the answer is not JSON' };
  }
}

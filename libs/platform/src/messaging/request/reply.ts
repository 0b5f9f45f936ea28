/**
 * The types of responses. `gone`: the instance is stopping, and its queue will be deleted.
 * Only 1.1 reads `takesBundles` and `takesCalls`: without them, it would send requests singly, and under names that no longer exist.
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

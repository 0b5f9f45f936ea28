/** On a bad network, a request may hang for minutes. */
const timeoutMs = 15_000;

const scripts = new Map<string, Promise<unknown>>();
const failures = new Map<string, number>();

/**
 * The build puts this in the place of each `import()`. Browsers remember a script that has failed, and never ask for it again. So each
 * further call has another address.
 * @param file relative to the folder of all scripts
 */
export function importScript(file: string): Promise<unknown> {
  const known = scripts.get(file);
  if (known) return known;
  const failed = failures.get(file) ?? 0;
  const loading = import(/* @vite-ignore */ failed > 0 ? `${file}?retry=${failed}` : file) as Promise<unknown>;
  const late = new Promise((_, reject) =>
    setTimeout(reject, timeoutMs * (failed + 1), new Error(`${file} does not arrive`)),
  );
  const script = Promise.race([loading, late]);
  scripts.set(file, script);
  script.catch(() => {
    scripts.delete(file);
    failures.set(file, failed + 1);
  });
  return script;
}

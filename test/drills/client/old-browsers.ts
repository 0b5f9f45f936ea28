interface Support {
  version_added: string | false;
  flags?: unknown;
  prefix?: string;
}
type Feature = { [member: string]: Feature } & { __compat?: { support: Record<string, Support | Support[]> } };

/** The part of `@mdn/browser-compat-data` that is used. */
export interface CompatData {
  api: Record<string, Feature>;
  javascript: { builtins: Record<string, Feature> };
}

/** The globals and members, such as `AbortSignal.timeout`, that at least one of these browser versions lacks. */
export function newerApis(data: CompatData, versions: Record<string, number>): string[] {
  const isNewer = ({ __compat: compat }: Feature): boolean =>
    !!compat &&
    Object.entries(versions).some(
      ([browser, version]) =>
        ![compat.support[browser] ?? []]
          .flat()
          .some(
            ({ version_added: added, flags, prefix }) =>
              added && !flags && !prefix && Number(added.replace('≤', '')) <= version,
          ),
    );
  return Object.entries({ ...data.api, ...data.javascript.builtins }).flatMap(([name, feature]) => [
    ...Object.keys(feature).flatMap((member) => (isNewer(feature[member]!) ? `${name}.${member}` : [])),
    ...(isNewer(feature) ? [name] : []),
  ]);
}

/** Runs in the browser. */
export function removeApis(names: string[]): void {
  const scope = globalThis as any;
  for (const name of names) {
    const [owner = '', member] = name.split('.');
    if (!member || owner === 'Window') Reflect.deleteProperty(scope, member ?? owner);
    else if (member.endsWith('_static')) Reflect.deleteProperty(scope[owner] ?? {}, member.replace('_static', ''));
    else for (const holder of [scope[owner], scope[owner]?.prototype]) Reflect.deleteProperty(Object(holder), member);
  }
}

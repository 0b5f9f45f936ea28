import type { Region } from '@floodgate/contracts/address';
import { useEffect, useState } from 'preact/hooks';
import { regionLoaders } from 'virtual:regions';

/** The regions of a country. Null while they load. Empty if there is no list, or if it cannot be loaded: then the buyer types the name. */
export function useRegions(country = ''): readonly Region[] | null {
  const [loaded, setLoaded] = useState<Record<string, Region[]>>({});
  const load = regionLoaders[country];
  useEffect(() => {
    const keep = (regions: Region[]): void => setLoaded((others) => ({ ...others, [country]: regions }));
    load?.().then(
      (file) => keep(file.default),
      () => keep([]),
    );
  }, [country]);
  return load ? (loaded[country] ?? null) : [];
}

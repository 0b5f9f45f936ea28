import { countryCodes, isCountry } from '@floodgate/contracts/address';

interface Device {
  language: string;
  timeZone: string;
}

/** Older browsers have a property instead of the method, and some have neither. */
type ZonedLocale = { getTimeZones?: () => string[] | undefined; timeZones?: string[] };

/** Browsers all over the world are set to these, so they say nothing about where the buyer lives. */
const globalLanguages = ['en-US', 'en-GB'];

/** The country that a device's time zone and language point to. Null if they name none, or disagree. */
export function countryOf({ language, timeZone }: Device): string | null {
  const [region = ''] = /(?<=-)[A-Z]{2}\b/.exec(language) ?? [];
  const byLanguage = isCountry(region) && !globalLanguages.includes(language) ? region : null;
  const byZone = countryCodes.find((code) => timeZonesOf(code).includes(timeZone));
  return byZone && byLanguage && byZone !== byLanguage ? null : (byZone ?? byLanguage);
}

function timeZonesOf(region: string): string[] {
  const locale = new Intl.Locale('und', { region }) as ZonedLocale;
  return locale.getTimeZones?.() ?? locale.timeZones ?? [];
}

let ofDevice: string | undefined;

/**
 * The country to preselect, or an empty string. A wrong one is easy to overlook, and misdirects the parcel.
 * @param served the countries that the sale ships to. Null: all
 */
export function likelyCountry(served: readonly string[] | null): string {
  if (served?.length === 1) return served[0]!;
  ofDevice ??=
    countryOf({ language: navigator.language, timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone }) ?? '';
  return ofDevice;
}

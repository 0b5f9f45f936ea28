import { countryCodes, countryName, isCountry, type Region } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useWords } from '../texts/words.js';
import { useRecipientTexts } from './recipient-texts.js';

/** The countries that the browser's languages name, such as `AT` of `de-AT`. */
const ownCountries = (): string[] =>
  navigator.languages.flatMap((language) => /(?<=-)[A-Z]{2}\b/.exec(language) ?? []).filter(isCountry);

/**
 * The shop's countries, or else the browser's. Then all others, in the alphabetical order of the page's language. If a sale serves only
 * some countries, the list has only these.
 */
export function Countries({
  ofShop,
  served,
}: {
  ofShop: readonly string[];
  served: readonly string[] | null;
}): JSX.Element {
  const { language } = useWords();
  const t = useRecipientTexts();
  return useMemo(() => {
    const { compare } = new Intl.Collator(language);
    const named = (code: string) => ({ code, name: countryName(code, language) });
    const first = served ? [] : [...new Set(ofShop.length > 0 ? ofShop : ownCountries())];
    const others = (served ?? countryCodes).filter((code) => !first.includes(code)).map(named);
    const all = options(others.sort((one, other) => compare(one.name, other.name)));
    return (
      <>
        {options(first.map(named))}
        {first.length > 0 ? <optgroup label={t.otherCountries}>{all}</optgroup> : all}
      </>
    );
  }, [language, ofShop.join(), served?.join()]);
}

/** The value of the option with which the buyer asks for a text field. */
export const unlistedRegion = '?';

/** All but Chinese readers get the names in Latin letters. */
export function Regions({ regions }: { regions: readonly Region[] }): JSX.Element {
  const { language } = useWords();
  const t = useRecipientTexts();
  const named =
    language === 'zh-CN'
      ? regions
      : regions
          .map(({ code, name, latin }) => ({ code, name: latin ?? name }))
          .sort((one, other) => one.name.localeCompare(other.name, language));
  return <>{options([...named, { code: unlistedRegion, name: t.notListed }])}</>;
}

const options = (named: readonly { code: string; name: string }[]): JSX.Element[] =>
  named.map(({ code, name }) => (
    <option key={code} value={code}>
      {name}
    </option>
  ));

/** How a country writes its addresses. */
export interface AddressFormat {
  /**
   * The lines, divided by `|`. `%N` is the name, `%A` the street, `%D` a district, `%C` the city, `%S` the region, `%Z`
   * the postal code.
   */
  layout: string;
  /** For addresses in Latin letters, if the country writes them in another order. */
  latinLayout?: string;
  /** The letters of the parts that a parcel needs. `P` is the phone number. */
  required: string;
  /** A regular expression for the whole postal code, in upper case. */
  postalPattern?: string;
  postalExample?: string;
  /** May stand before the postal code, such as `CH-`. */
  postalPrefix?: string;
  /** What the country calls the parts. Absent: postal code, province and city. */
  postalName?: 'zip' | 'eircode' | 'pin';
  regionName?:
    | 'area'
    | 'county'
    | 'department'
    | 'district'
    | 'do_si'
    | 'emirate'
    | 'island'
    | 'oblast'
    | 'parish'
    | 'prefecture'
    | 'region'
    | 'state';
  cityName?: 'district' | 'post_town' | 'suburb';
  /** The only city of a city state. */
  city?: string;
  /** Addresses have the code of the region, such as `CA`, and not its name. */
  hasRegionCodes?: true;
}

const two = (value: number): string => String(value).padStart(2, '0');

/** A time for `<input type="datetime-local">`, in the zone of this device. */
export function localTime(iso: string): string {
  const date = new Date(iso);
  const day = [date.getFullYear(), two(date.getMonth() + 1), two(date.getDate())].join('-');
  const seconds = date.getSeconds() ? `:${two(date.getSeconds())}` : '';
  return `${day}T${two(date.getHours())}:${two(date.getMinutes())}${seconds}`;
}

export const isoOf = (local: string): string => new Date(local).toISOString();

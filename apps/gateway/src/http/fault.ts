/** One error in a request. `path` is a JSON pointer into the body, or starts with `/path`, `/query` or `/headers`. */
export interface Fault {
  path: string;
  message: string;
}

/** The paragraphs at the end of `floodgate --help`, by title. They are Markdown, because docs/reference/cli.md has them too. */
export const helpTopics: Readonly<Record<string, readonly string[]>> = {
  Installation: [
    'Floodgate is not published on npm. In a clone, run `npm ci` and `npm run build`. To install it elsewhere, use `npm install git+https://...` or the `.tgz` file built by `npm run package`. Then run `npx floodgate` from the same folder.',
  ],
  'Local platform': [
    '`floodgate start` runs a demo sale, `floodgate up` starts your own platform, and `floodgate down` stops it. They need Node 26, plus either root on Debian or Ubuntu, or Redis, RabbitMQ and Postgres. See docs/reference/commands.md for their options. All other commands use this local platform unless you provide a URL or token, and act there as the merchant `local-operator`, with every staff role.',
    'Data is stored in `~/.local/share/floodgate` (`$XDG_DATA_HOME/floodgate` if set, or `.floodgate` in a clone), so it survives `npm ci`. Set `FLOODGATE_DATA` to use a different folder.',
  ],
  'Another platform': [
    "Set `FLOODGATE_URL`, then run `floodgate login ADDRESS` or set `FLOODGATE_TOKEN_FILE` or `FLOODGATE_TOKEN`. The token's roles determine what you can do, and changes are recorded in the audit log. In a shop's scripts, use an API key as the token.",
    'The token is never printed, and you cannot pass it as an argument, where other users on the machine could see it. It is only sent over HTTPS or to this machine, unless you add `--allow-http`. Redirects are not followed.',
  ],
  Output: [
    '`--json` prints the API response, or `{ items, more }` for lists, and writes errors to stderr as `{ error: { ending, message, status?, code?, requestId? } }`. After a timeout, the message tells you whether the request may have gone through. User-supplied text is printed without control characters.',
  ],
};

/** The paragraphs at the end of `floodgate --help`, by title. They are Markdown, because docs/reference/cli.md has them too. */
export const helpTopics: Readonly<Record<string, readonly string[]>> = {
  Installation: [
    'Floodgate is not published at npm. In a clone, run `npm ci` and `npm run build`. Elsewhere, use `npm install git+https://...`, or install the `.tgz` file that `npm run package` writes in a clone. Then call `npx floodgate` in the same folder.',
  ],
  'A platform on this machine': [
    '`floodgate start` plays a demo sale, `floodgate up` starts a platform of your own, and `floodgate down` stops it. They need Node 20.19, and root on Debian or Ubuntu or the three servers. Their options are in docs/reference/commands.md. All other commands use this platform if you give no address and no token.',
    'Its data is in `~/.local/share/floodgate` (`$XDG_DATA_HOME/floodgate` if set; in a clone `.floodgate`), so `npm ci` does not delete it. `FLOODGATE_DATA` names another folder.',
  ],
  'Another platform': [
    'Set `FLOODGATE_URL`. Then run `floodgate login ADDRESS`, or set `FLOODGATE_TOKEN_FILE` or `FLOODGATE_TOKEN`. The roles of the token decide what you may do, and the audit log records changes. A script of a shop uses an API key as its token.',
    'The token is never an argument, because other users of the machine can read arguments, and it is never printed. It is sent only over https or to this machine, unless you add `--allow-http`. Redirects are not followed.',
  ],
  Output: [
    "`--json` prints the API's answer, and for lists `{ items, more }`. Errors are then JSON on the error output: `{ error: { ending, message, status?, code?, requestId? } }`. After a time-out, the message says whether the request may have been carried out. Texts that other people wrote are printed without control characters.",
  ],
};

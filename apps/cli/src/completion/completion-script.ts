import type { Command } from '../command/command.js';

export const shells = ['bash', 'zsh'] as const;
export type Shell = (typeof shells)[number];
export const isShell = (text: string): text is Shell => (shells as readonly string[]).includes(text);

const globalFlags = ['--url', '--token-file', '--allow-http', '--timeout', '--json', '--yes', '--version', '--help'];
const globalWithValue = ['--url', '--token-file', '--timeout'];
/** Flags that take a file. */
const withFile = ['--token-file', '--out'];

interface Words {
  /** All commands and their first words. */
  known: readonly string[];
  /** The possible next words after a command or the first words of a command. */
  next: Map<string, readonly string[]>;
  /** The options of each command. */
  flags: Map<string, readonly string[]>;
  withValue: readonly string[];
  /** The possible values of options, by command and option: `dead-letters list --state`. */
  values: Map<string, readonly string[]>;
}

/** Made from the table of commands, so that completion is fast and works without a gateway. */
export function completionScript(shell: Shell, commands: readonly Command[]): string {
  const words = wordsOf(commands);
  return shell === 'bash' ? bash(words) : zsh(words);
}

function wordsOf(commands: readonly Command[]): Words {
  const next = new Map<string, readonly string[]>();
  const flags = new Map<string, readonly string[]>();
  const values = new Map<string, readonly string[]>();
  const withValue = new Set(globalWithValue);
  const offer = (typed: string, word: string): void =>
    void next.set(typed, [...new Set([...(next.get(typed) ?? []), word])]);
  for (const { name, parameters = [], options = [] } of commands) {
    const parts = name.split(' ');
    parts.forEach((part, index) => offer(parts.slice(0, index).join(' '), part));
    if (parameters[0]?.choices) next.set(name, parameters[0].choices);
    const own = options.map((option) => ({ ...option, flag: option.flags.split(' ')[0]! }));
    flags.set(
      name,
      own.map(({ flag }) => flag),
    );
    for (const { flag, flags: written, choices } of own) {
      if (written.includes('<')) withValue.add(flag);
      if (choices) values.set(`${name} ${flag}`, choices);
    }
  }
  const known = [...new Set([...next.keys(), ...flags.keys()])].filter(Boolean);
  return { known, next, flags, withValue: [...withValue], values };
}

/** The lines of the script's `case` statement, one for each key of the map. */
const cases = (map: ReadonlyMap<string, readonly string[]>, act: (words: string) => string): string[] =>
  [...map]
    .filter(([, words]) => words.length > 0)
    .map(([typed, words]) => `    ('${typed}') ${act(words.join(' '))} ;;`);

function bash({ known, next, flags, withValue, values }: Words): string {
  return `# Bash completion for floodgate. Add this to ~/.bashrc: source <(floodgate completion bash)
_floodgate() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} typed= args= skip= word words=
  for word in "\${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    if [[ -n $skip ]]; then skip=; continue; fi
    case $word in
      (${withValue.join('|')}) skip=1 ;;
      (-*) ;;
      (*) case "\${typed:+$typed }$word" in
        (${known.map((one) => `'${one}'`).join('|')}) typed+=\${typed:+ }$word ;;
        (*) args=yes ;;
      esac ;;
    esac
  done
  case "$typed $previous" in
${cases(values, (list) => `COMPREPLY=($(compgen -W '${list}' -- "$current")); return`).join('\n')}
  esac
  case $previous in
    (${withFile.join('|')}) COMPREPLY=($(compgen -f -- "$current")); return ;;
    (${withValue.filter((flag) => !withFile.includes(flag)).join('|')}) COMPREPLY=(); return ;;
  esac
  if [[ $current == -* ]]; then
    words='${globalFlags.join(' ')}'
    case $typed in
${cases(flags, (list) => `words+=' ${list}'`).join('\n')}
    esac
  elif [[ -z $args ]]; then
    case $typed in
${cases(next, (list) => `words='${list}'`).join('\n')}
    esac
  fi
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -F _floodgate floodgate`;
}

function zsh({ known, next, flags, withValue, values }: Words): string {
  return `#compdef floodgate
# Zsh completion for floodgate. Add this to ~/.zshrc, after compinit: source <(floodgate completion zsh)
_floodgate() {
  local typed= args= skip= word
  for word in "\${(@)words[2,CURRENT-1]}"; do
    if [[ -n $skip ]]; then skip=; continue; fi
    case $word in
      (${withValue.join('|')}) skip=1 ;;
      (-*) ;;
      (*) case "\${typed:+$typed }$word" in
        (${known.map((one) => `'${one}'`).join('|')}) typed+=\${typed:+ }$word ;;
        (*) args=yes ;;
      esac ;;
    esac
  done
  case "$typed \${words[CURRENT-1]}" in
${cases(values, (list) => `compadd -- ${list}; return`).join('\n')}
  esac
  case \${words[CURRENT-1]} in
    (${withFile.join('|')}) _files; return ;;
    (${withValue.filter((flag) => !withFile.includes(flag)).join('|')}) return ;;
  esac
  if [[ \${words[CURRENT]} == -* ]]; then
    compadd -- ${globalFlags.join(' ')}
    case $typed in
${cases(flags, (list) => `compadd -- ${list}`).join('\n')}
    esac
  elif [[ -z $args ]]; then
    case $typed in
${cases(next, (list) => `compadd -- ${list}`).join('\n')}
    esac
  fi
}
compdef _floodgate floodgate`;
}

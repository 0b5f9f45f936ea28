import path from 'node:path';
import { cleanSettings } from '@floodgate/contracts';
import { localPlatform, type Connection } from './gateway/local-platform.js';

/** The settings from the environment. */
export interface CliConfig {
  readonly url: string | undefined;
  readonly token: string | undefined;
  readonly tokenFile: string | undefined;
  /** The file in which `floodgate login` saves tokens. */
  readonly loginsFile?: string | undefined;
  /** The platform on this machine, which is used if neither an address nor a token is given. */
  readonly local: Connection | null;
}

export function loadCliConfig(environment: Readonly<Record<string, string | undefined>> = process.env): CliConfig {
  const settings = cleanSettings(environment);
  const { FLOODGATE_URL: url, FLOODGATE_TOKEN: token, FLOODGATE_TOKEN_FILE: tokenFile } = settings;
  const isGiven = url !== undefined || token !== undefined || tokenFile !== undefined;
  const home = settings['HOME'];
  const folder = settings['XDG_CONFIG_HOME'] ?? (home && path.join(home, '.config'));
  const loginsFile = folder && path.join(folder, 'floodgate', 'logins.json');
  return { url, token, tokenFile, loginsFile, local: isGiven ? null : localPlatform(settings['FLOODGATE_DATA']) };
}

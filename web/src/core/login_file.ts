// The file of `baolian member login-file`, and those that this browser keeps.

import { config } from './config';
import { Problem } from './problem';
import { recall, remember } from './store';

const FIELDS = ['name', 'chain_id', 'institution', 'institution_name', 'member', 'fingerprint', 'keystore'] as const;
export type LoginFile = Record<(typeof FIELDS)[number], string>;

export function parseLoginFile(text: string): LoginFile {
  let file: Record<string, unknown>;
  try {
    file = JSON.parse(text) ?? {};
  } catch {
    throw new Problem('bad_login_file');
  }
  if (file.passphrase_file) throw new Problem('login_is_profile');
  if (file.baolian_login !== 1 || FIELDS.some((name) => typeof file[name] !== 'string')) throw new Problem('bad_login_file');
  return file as LoginFile;
}

export function checkIsForThisNode(login: LoginFile) {
  if (login.chain_id !== config.chain_id) throw new Problem('login_of_other_chain');
  if (login.institution !== config.institution) throw new Problem('login_of_other_institution', login.institution_name);
  if (login.fingerprint !== config.fingerprint) throw new Problem('login_of_other_node');
}

/** The one that was used last comes first. */
export const keptLogins = () => recall<LoginFile[]>('logins', []);
const otherLogins = (login: LoginFile) => keptLogins().filter(({ member }) => member !== login.member);
export const keepLogin = (login: LoginFile) => remember('logins', [login, ...otherLogins(login)]);

export function removeLogin(login: LoginFile) {
  remember('logins', otherLogins(login));
  remember('filters', null);
  remember(`design.${login.member}`, null);
}

import type { LoginFile } from './login_file';

type DemoLogin = { name: string; roles: string[]; passphrase: string; login: LoginFile };

export type Config = {
  chain_id: string;
  chain_name: string;
  suite: 'default' | 'sm';
  institution: string;
  institution_name: string;
  institution_kinds: string[];
  fingerprint: string;
  time_zone: string;
  utc_offset_minutes: number;
  currency: string;
  minor_digits: number;
  version: string;
  protocol_version: number;
  lock_minutes: number;
  phone_portal?: string;
  invoices?: 'office' | 'sender';
  demo?: { logins: DemoLogin[]; nodes: { name: string; institution: string; url: string }[] };
};

/** /console/config.json. It is filled before the first page is shown. */
export const config = {} as Config;

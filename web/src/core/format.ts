// Sums and times. Times are in the chain's time zone, whatever the computer's is.

import { now } from './clock';
import { config } from './config';
import { language } from './language';

export const DAY_MS = 86_400_000;

/** 1,284 */
export const count = (n: number | bigint) => n.toLocaleString('en-US');

/** 59,430.00 */
export function amount(fen: number | bigint): string {
  const size = BigInt(fen < 0 ? -fen : fen);
  const unit = 10n ** BigInt(config.minor_digits);
  const fraction = config.minor_digits ? `.${String(size % unit).padStart(config.minor_digits, '0')}` : '';
  return `${fen < 0 ? '−' : ''}${count(size / unit)}${fraction}`;
}

/** +640.00 or −400.00 */
export const signed = (fen: number) => `${fen > 0 ? '+' : ''}${amount(fen)}`;

/** For spreadsheets: -59430.00 */
export const plainAmount = (fen: number) => amount(fen).replaceAll(',', '').replace('−', '-');

/** 元 or CNY */
export const currency = () => (language.value === 'zh' && config.currency === 'CNY' ? '元' : config.currency);

/** 59,430.00 元 or CNY 59,430.00 */
export const money = (fen: number | bigint) =>
  language.value === 'zh' ? `${amount(fen)} ${currency()}` : `${currency()} ${amount(fen)}`;

/** Typed text without the full-width digits and letters of Chinese input methods. */
export const normalized = (typed: string) => typed.normalize('NFKC').trim();

/** Whether one of the texts contains what was typed into a search field. */
export const fits = (search: string, ...texts: (string | undefined)[]) =>
  texts.some((text = '') => normalized(text).toLowerCase().includes(search.toLowerCase()));

/** The fen of a typed sum. Null if it is none, or if it is more precise than the currency. */
export function parseAmount(typed: string): number | null {
  const match = /^¥?\s*(\d+|\d{1,3}(?:,\d{3})+)(?:[.。](\d*))?\s*元?$/.exec(normalized(typed));
  const [, whole = '', fraction = ''] = match ?? [];
  if (!match || fraction.length > config.minor_digits) return null;
  const fen = Number(whole.replaceAll(',', '') + fraction.padEnd(config.minor_digits, '0'));
  return Number.isSafeInteger(fen) ? fen : null;
}

const zoneMs = () => config.utc_offset_minutes * 60_000;
// The chain writes "for ever" as a time that Date cannot hold.
const LAST_MS = Date.UTC(9999, 11, 31, 23, 59, 59);
const civil = (ms: number) => new Date(Math.min(ms + zoneMs(), LAST_MS)).toISOString();

/** 2026-12-19 */
export const day = (ms: number) => civil(ms).slice(0, 10);
/** 10:05:31 */
export const timeOfDay = (ms: number) => civil(ms).slice(11, 19);
/** 2026-12-19 10:05 */
export const dayTime = (ms: number) => civil(ms).slice(0, 16).replace('T', ' ');
/** 2026-03-01 – 03-05 */
export const dayRange = (from: string, to: string) => `${from} – ${to.startsWith(from.slice(0, 5)) ? to.slice(5) : to}`;

/** A stay of one day has one date. */
export const stayDays = ({ admitted, discharged }: { admitted: string; discharged: string }) =>
  admitted === discharged ? admitted : dayRange(admitted, discharged);
export const today = () => day(now());
/** 12-19 in the current year, otherwise 2025-12-19 */
export const shortDay = (ms: number) => day(ms).replace(today().slice(0, 5), '');
export const startOfDay = (civilDay: string) => Date.parse(`${civilDay}T00:00:00Z`) - zoneMs();
/** Civil days from today; negative for the past. */
export const daysUntil = (ms: number) => (startOfDay(day(ms)) - startOfDay(today())) / DAY_MS;

export const shortId = (id: string) => id.slice(0, 8);

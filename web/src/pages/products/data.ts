// Requests and types that the pages of this folder share.

import {
  amount,
  api,
  base64Of,
  config,
  download,
  type GetAnswer,
  hasRole,
  isKind,
  language,
  readBase64,
  readTextFile,
  shortId,
} from '../../core';
import { words } from './words';

export type Product = GetAnswer<'/v1/products'>['products'][number];
export type Version = Product['versions'][number];
export type Terms = NonNullable<GetAnswer<'/v1/products/{id}'>['terms']>;
export type Group = Terms['values']['groups'][number];

/** In the id of a sum: it is the payout of a liability, not the expense of a group. */
export const LIABILITY_BIT = 0x8000;
/** It is what a group has granted. */
export const GRANTED_BIT = 0x4000;
/** It is the part of a group's expense that was for pre-existing diseases. */
export const PRE_EXISTING_BIT = 0x2000;

export const nameOf = (name: Version['name'] | undefined) => name?.[language.value] ?? words.withoutTerms;
export const isOwn = (product: Product) => product.publisher === config.institution;
export const mayWrite = () => isKind('insurer') && hasRole('claims_adjuster', 'data_officer');
/** 6,000 and 6,000.50 */
export const plain = (fen: number) => amount(fen).replace(/\.0+$/, '');
export const percent = (partsPerMillion: number) => `${partsPerMillion / 10_000}%`;
export const tenthPercent = (partsPerMillion: number) => `${(partsPerMillion / 10_000).toFixed(1)}%`;
/** In whole units of the currency. */
export const rounded = (fen: number) => plain(Math.round(fen / 10 ** config.minor_digits) * 10 ** config.minor_digits);
export const agesText = (from: number, to: number) => (to < 255 ? `${from}–${to}` : from ? `${from}+` : '');

/** A name that several products have gets the product's number. */
export function toldApart(products: Product[]): Product[] {
  const owners = new Map<string, Set<string>>();
  for (const { product, versions } of products)
    for (const text of versions.flatMap(({ name }) => (name ? [name.zh, name.en] : [])))
      owners.set(text, (owners.get(text) ?? new Set<string>()).add(product));
  return products.map((one) => {
    const marked = (text: string) => (owners.get(text)?.size === 1 ? text : `${text} · ${shortId(one.product)}`);
    const named = ({ name, ...version }: Version) => ({ ...version, name: name && { zh: marked(name.zh), en: marked(name.en) } });
    return { ...one, versions: one.versions.map(named) };
  });
}

/** The own ones first, then the newest. */
export async function allProducts(): Promise<Product[]> {
  const products: Product[] = [];
  let after: string | undefined;
  do {
    const page = await api.get('/v1/products', { query: { after } });
    products.push(...page.products);
    after = page.next ?? undefined;
  } while (after);
  const time = (product: Product) => product.versions[0]?.published_ms ?? 0;
  return toldApart(products).sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)) || time(b) - time(a));
}

export type ListFile = { name: string; file_base64: string };

export const productBytes = (text: string, lists: ListFile[] = []) => ({
  file_base64: base64Of(new TextEncoder().encode(text)),
  lists: lists.length ? lists : undefined,
});

export async function checkProduct(text: string, lists?: ListFile[], bill?: File) {
  const body = { ...productBytes(text, lists), bill_base64: bill && (await readBase64(bill, 16)) };
  return api.post('/v1/products/check', { body });
}

export type Choice = { product: string; version: Version };
export const keyOf = ({ product, version }: Choice) => `${product}/${version.version}`;
export const choicesOf = (products: Product[] = []): Choice[] =>
  products.filter(isOwn).flatMap(({ product, versions }) => versions.map((version) => ({ product, version })));
export const optionOf = (one: Choice) =>
  [keyOf(one), `${words.versionNumber(one.version.version)} · ${nameOf(one.version.name)}`] as const;

export const termsOf = async (id: string, version?: number) =>
  (await api.get('/v1/products/{id}', { path: { id }, query: { version } })).terms;

/** A file that goes from one institution to another. Undefined if it is no JSON. */
// biome-ignore lint/suspicious/noExplicitAny: the callers look at its members
export async function readJson(file: File): Promise<any> {
  const text = await readTextFile(file, 16);
  try {
    return JSON.parse(text) ?? undefined;
  } catch {
    return undefined;
  }
}

export const saveJson = (name: string, content: object) => download(name, JSON.stringify(content, null, 1));
export const signedName = (file: File) => file.name.replace(/(\.json)?$/, '-signed.json');
export const hoursOf = (ms: number) => ms / 3_600_000;

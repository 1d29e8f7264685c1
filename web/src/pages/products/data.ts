// Requests and types that the pages of this folder share.

import { amount, api, config, type GetAnswer, hasRole, isKind, language, readBase64 } from '../../core';
import { words } from './words';

export type Product = GetAnswer<'/v1/products'>['products'][number];
export type Version = Product['versions'][number];
export type Terms = NonNullable<GetAnswer<'/v1/products/{id}'>['terms']>;
export type Group = Terms['values']['groups'][number];

export const nameOf = (name: Version['name'] | undefined) => name?.[language.value] ?? words.withoutTerms;
export const isOwn = (product: Product) => product.publisher === config.institution;
export const mayWrite = () => isKind('insurer') && hasRole('claims_adjuster', 'data_officer');
/** 6,000 and 6,000.50 */
export const plain = (fen: number) => amount(fen).replace(/\.0+$/, '');
export const percent = (partsPerMillion: number) => `${partsPerMillion / 10_000}%`;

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
  return products.sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)) || time(b) - time(a));
}

/** The node gets the bytes, so that it reads them exactly as the command line does. */
export async function checkProduct(file: File, bill?: File) {
  const body = { file_base64: await readBase64(file, 1), bill_base64: bill && (await readBase64(bill, 16)) };
  return api.post('/v1/products/check', { body });
}

// Calls of the API with the types of docs/openapi.json.

import type { paths } from '../../generated/openapi';
import { type Call, type Send, sender } from './http';
import { memberKey } from './key_worker';
import { Store } from './store';

type Method = 'get' | 'post';
type Paths<M extends Method> = { [P in keyof paths]: paths[P] extends Record<M, object> ? P : never }[keyof paths];
type Json<T> = T extends { content: { 'application/json': infer J } } ? J : unknown;
type Answer<O> = O extends { responses: { 200: infer R } } ? Json<R> : unknown;
type Query<O> = O extends { parameters: { query?: infer Q } } ? Q : never;
type Names<P> = P extends `${string}{${infer Name}}${infer Rest}` ? Name | Names<Rest> : never;
type Value = string | number | boolean | null | undefined;
type Limits = Pick<Call, 'timeoutMs' | 'signal' | 'findOutcome'>;
type Options<P, More> = [Names<P>] extends [never]
  ? [options?: More & Limits]
  : [options: More & Limits & { path: Record<Names<P>, string | number> }];
type AnyOptions = Limits & { path?: Record<string, Value>; query?: Record<string, Value>; body?: object };

export type GetAnswer<P extends Paths<'get'>> = Answer<paths[P]['get']>;
export type GetQuery<P extends Paths<'get'>> = Query<paths[P]['get']>;
export type PostAnswer<P extends Paths<'post'>> = Answer<paths[P]['post']>;
export type PostBody<P extends Paths<'post'>> = paths[P]['post'] extends { requestBody?: infer B } ? Json<NonNullable<B>> : never;

export type Client = {
  get<P extends Paths<'get'>>(path: P, ...options: Options<P, { query?: GetQuery<P> }>): Promise<GetAnswer<P>>;
  post<P extends Paths<'post'>>(path: P, ...options: Options<P, { body?: PostBody<P> }>): Promise<PostAnswer<P>>;
  /** For answers whose exact text matters, such as evidence files. */
  send: Send;
};

/** Empty values are left out. */
export function withQuery(path: string, query: Record<string, Value> = {}): string {
  const pairs = Object.entries(query)
    .filter(([, value]) => (value ?? '') !== '')
    .map(([name, value]) => `${name}=${encodeURIComponent(String(value))}`);
  return pairs.length ? `${path}?${pairs.join('&')}` : path;
}

/** The newest block that an answer named. */
export const seenHeight = new Store<number | undefined>(undefined);

export function createClient(send: Send): Client {
  const caller =
    (method: Call['method']) =>
    async (template: string, ...options: unknown[]) => {
      const { path, query, body = method === 'POST' ? {} : undefined, ...limits } = (options[0] ?? {}) as AnyOptions;
      const filled = template.replace(/\{(\w+)\}/g, (_, name) => encodeURIComponent(String(path?.[name])));
      const answer = JSON.parse(await send({ method, target: withQuery(filled, query), body, ...limits }));
      const height = answer?.certified_height ?? answer?.access_height ?? (method === 'POST' ? answer?.height : undefined);
      if (height > (seenHeight.value ?? -1)) seenHeight.set(height);
      return answer;
    };
  return { get: caller('GET'), post: caller('POST'), send };
}

/** Signs as the member who is signed in. */
export const api = createClient(sender(memberKey));

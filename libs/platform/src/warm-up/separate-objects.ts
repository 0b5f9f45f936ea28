import type { DynamicModule, Provider, Type } from '@nestjs/common';
import { PARAMTYPES_METADATA, SELF_DECLARED_DEPS_METADATA } from '@nestjs/common/constants.js';

/** The key under which Nest injects a provider: a class, a symbol or a name. */
export type Token = Type | symbol | string | (abstract new (...args: never[]) => unknown);

type NestModule = Type | DynamicModule;

/**
 * Makes objects of the classes of a module and its imports as Nest does, but apart from those of the running service,
 * and without its hooks: nothing connects, and no timer starts.
 */
export class SeparateObjects {
  private readonly made = new Map<unknown, unknown>();
  private readonly providers: Map<unknown, Provider>;

  /** @param fakes replacements for some of the module's providers, such as connections */
  constructor(module: NestModule, fakes: readonly (readonly [Token, unknown])[]) {
    const listed = [...withImports(module)].flatMap((one) => listOf<Provider>(one, 'providers'));
    this.providers = new Map(listed.map((provider) => ['provide' in provider ? provider.provide : provider, provider]));
    for (const [token, object] of fakes) this.made.set(token, object);
  }

  get<T>(type: abstract new (...args: never[]) => T): T {
    return this.of(type) as T;
  }

  private of(token: unknown): unknown {
    return this.made.getOrInsertComputed(token, () => this.make(token));
  }

  private make(token: unknown): unknown {
    const provider = this.providers.get(token);
    if (provider && 'useValue' in provider) return provider.useValue;
    if (provider && 'useFactory' in provider)
      return provider.useFactory(...(provider.inject ?? []).map((needed) => this.of(needed)));
    if (typeof token !== 'function') throw new Error(`nothing provides ${String(token)}`);
    const types = (Reflect.getMetadata(PARAMTYPES_METADATA, token) ?? []) as unknown[];
    const named = (Reflect.getMetadata(SELF_DECLARED_DEPS_METADATA, token) ?? []) as {
      index: number;
      param: unknown;
    }[];
    const needed = types.map((type, index) => named.find((one) => one.index === index)?.param ?? type);
    return new (token as Type)(...needed.map((one) => this.of(one)));
  }
}

/** The module, and all that it imports, directly or not. */
function withImports(module: NestModule): Set<NestModule> {
  const all = new Set([module]);
  for (const one of all) for (const imported of listOf<NestModule>(one, 'imports')) all.add(imported);
  return all;
}

/** A dynamic module adds to the lists of its class. */
function listOf<T>(module: NestModule, key: 'imports' | 'providers'): T[] {
  if ('module' in module) return [...listOf<T>(module.module, key), ...((module[key] ?? []) as T[])];
  return (Reflect.getMetadata(key, module) ?? []) as T[];
}

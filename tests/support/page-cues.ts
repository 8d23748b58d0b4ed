// Finds the cues of a page without building the site. Many cues contain functions and imported
// values, so the page is compiled and evaluated, but none of its components is loaded or rendered.

import { parse } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mdxToJs } from 'satteri';
import { moduleRunnerTransform } from 'vite';
import { ssrExportNameKey, ssrImportKey } from 'vite/module-runner';
import { commonComponents } from '../../src/build/markdown/common-components.mjs';
import { type Cue, planCue } from '../../src/kit/cue/cue.ts';

type Props = { readonly children?: unknown };

const AsyncFunction = (async () => {}).constructor as FunctionConstructor;

/** Returns the words of an element. Elements are represented by their props. */
function textOf(node: unknown): string {
  if (Array.isArray(node)) return node.map(textOf).join('');
  return typeof node === 'object' ? textOf((node as Props | null)?.children) : `${node ?? ''}`;
}

export async function cuesOf(path: string, source: string): Promise<(Cue & Props)[]> {
  const cues: (Cue & Props)[] = [];
  const jsx = (component: unknown, props: Cue & Props): Props => {
    if (component === 'Cue') cues.push(props);
    return props;
  };
  const load = (specifier: string): unknown => {
    if (specifier.endsWith('/jsx-runtime')) return { jsx, jsxs: jsx };
    // Each export of a component's module is replaced by the component's name.
    if (/\.(astro|svelte)$|^@astrojs\//.test(specifier))
      return new Proxy(
        {},
        { get: (_, key) => (key === 'then' ? undefined : parse(specifier).name) },
      );
    return import(/* @vite-ignore */ specifier);
  };
  const options = { fileURL: pathToFileURL(path), hastPlugins: [commonComponents] };
  const { code } = await mdxToJs(source, options);
  const module = await moduleRunnerTransform(code, null, path, code);
  const getters = new Map<string, () => () => void>();
  await AsyncFunction(
    ssrImportKey,
    ssrExportNameKey,
    module!.code,
  )(load, getters.set.bind(getters));
  getters.get('default')!()();
  return cues;
}

/** Runs each cue of a page as the build does, and returns a message for each one that is wrong. */
export async function checkCues(
  path: string,
  source: string,
): Promise<{ count: number; problems: string[] }> {
  const cues = await cuesOf(path, source);
  const problems = cues.flatMap((cue) => {
    try {
      planCue(cue);
      return [];
    } catch (error) {
      return `The cue “${textOf(cue).trim()}” in ${path} is wrong: ${(error as Error).message}`;
    }
  });
  return { count: cues.length, problems };
}

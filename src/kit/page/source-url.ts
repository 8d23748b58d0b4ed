// The addresses of the source pages (src/site/source/).

/** Returns the path of a file's page below `source/`, which omits the file's extension. */
export function sourceSlug(path: string): string {
  return path.replace(/\.\w+$/, '');
}

/** Returns the address of a file's page, or of a declaration on it. */
export function sourceUrl({ path, symbol }: { path: string; symbol?: string | undefined }): string {
  const fragment = symbol === undefined ? '' : `#${encodeURIComponent(symbol)}`;
  return `${import.meta.env.BASE_URL.replace(/\/*$/, '/')}source/${sourceSlug(path)}/${fragment}`;
}

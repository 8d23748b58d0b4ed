/** Reports whether a path names a file that Finder or Explorer may add to any directory. */
export const isSystemFile = (path: string): boolean =>
  /(^|[\\/])(\.DS_Store|\._[^\\/]*|Thumbs\.db|desktop\.ini)$/i.test(path);

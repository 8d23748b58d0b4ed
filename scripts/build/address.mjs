// The site's address and output directory. Only this file reads these environment variables:
//
//   SITE_URL        origin of the published site      default http://localhost:4321
//   BASE_PATH       folder it is served from          default /ferrisdb; '' or '/' for the root
//   OUT_DIR         where `npm run build` writes      default dist
//   REPOSITORY_URL  target of source and edit links   default: in GitHub Actions its repository, else none
//
// `base` always starts and ends with a slash, so `base + 'page/'` is right under any base.

const { env } = process;

const trimmed = (env.BASE_PATH ?? '/ferrisdb').replace(/^\/+|\/+$/g, '');
// Git Bash takes a value that starts with a slash for a file name, and prepends its own directory.
if (/^[a-z]:[\\/]/i.test(trimmed))
  throw new Error(
    `BASE_PATH is "${trimmed}", which is a Windows path. Git Bash converts a value that starts with a slash, so omit the slash: use BASE_PATH=docs, or BASE_PATH="" for the root.`,
  );

export const site = env.SITE_URL || 'http://localhost:4321';
export const base = trimmed === '' ? '/' : `/${trimmed}/`;
export const outDir = env.OUT_DIR || 'dist';
export const repositoryUrl =
  env.REPOSITORY_URL?.replace(/\/+$/, '') ||
  (env.GITHUB_REPOSITORY ? `${env.GITHUB_SERVER_URL}/${env.GITHUB_REPOSITORY}` : undefined);

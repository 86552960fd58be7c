import { createHash } from 'node:crypto'

const allow = (inline?: string): string =>
  inline === undefined
    ? "'self'"
    : `'sha256-${createHash('sha256').update(inline).digest('base64')}'`

/**
 * Some hosts serve a folder's index.html at an address without the final slash, from which relative addresses lead astray. This script
 * adds the slash before the page names any file. It does not redirect, because a host that removes slashes would redirect back.
 */
export const FINAL_SLASH = String.raw`if (!/\/(index(\.\w+)?)?$|\.html?$|%23/i.test(location.pathname)) history.replaceState(history.state, '', location.href.replace(/[?#]|$/, '/$&'))`

/**
 * Adds the content security policy. The single file's inline script and style sheet are allowed by their hashes, in place of the origin.
 * Any other page needs the files beside it, and so gets `FINAL_SLASH`.
 */
export function withContentPolicy(
  html: string,
  inline?: { script: string; style: string },
): string {
  const scripts = inline ? allow(inline.script) : `'self' ${allow(FINAL_SLASH)}`
  const firstScript = inline ? '' : `<script>${FINAL_SLASH}</script>`
  const policy = [
    "default-src 'none'",
    `script-src ${scripts} blob:`,
    "worker-src blob: 'self'",
    `style-src ${allow(inline?.style)}`,
    "img-src 'self' data: blob:",
    "connect-src 'self'",
    "font-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "require-trusted-types-for 'script'",
    'trusted-types one-machine',
  ].join('; ')
  return html.replace(
    '<!-- content policy -->',
    () => `<meta http-equiv="Content-Security-Policy" content="${policy}">${firstScript}`,
  )
}

/** Adds an inline script to a page that has its policy. It stands before the title, because after a style sheet it would wait for that. */
export const withAllowedScript = (html: string, script: string): string =>
  html
    .replace("script-src 'self'", `$& ${allow(script)}`)
    .replace('<title>', () => `<script>${script}</script><title>`)

/** What a browser's tab, a chat or a search engine shows of a page. */
import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'

export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)

/** The address at which the site will be published, with a final slash, if the build was given one. */
export function siteAddress(given = process.env.ONE_MACHINE_SITE_URL): string | undefined {
  if (!given) return undefined
  if (!/^https?:\/\/[^?#]+$/.test(given) || !URL.canParse(given))
    throw new Error(
      `ONE_MACHINE_SITE_URL must be an address such as https://example.org/one-machine/, not “${given}”.`,
    )
  return new URL(given).href.replace(/\/*$/, '/')
}

export interface Preview {
  readonly title: string
  readonly description: string
  /** The page's address within the site. The live page names none, because some chats would open that in place of a link with a fragment. */
  readonly path?: string
}

export function previewTags({ title, description, path }: Preview, site = siteAddress()): string {
  const properties = {
    type: 'website',
    site_name: 'One Machine',
    title,
    description,
    ...(site && path && { url: site + path }),
    ...(site && {
      image: `${site}preview.png`,
      'image:alt':
        'A coordinator and three participants exchange the messages of two-phase commit.',
    }),
  }
  return [
    `<meta name="description" content="${escapeHtml(description)}">`,
    ...Object.entries(properties).map(
      ([name, value]) => `<meta property="og:${name}" content="${escapeHtml(value)}">`,
    ),
    `<meta name="twitter:card" content="${site ? 'summary_large_image' : 'summary'}">`,
  ].join('\n')
}

/** `root` leads from the page to the site. Search engines and older versions of Safari need a file, and a bitmap. */
export const iconTag = (root: string): string => `<link rel="icon" href="${root}icon.png">`

export const sitemap = (site: string, paths: readonly string[]): string =>
  `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${paths.map((path) => `<url><loc>${escapeHtml(site + path)}</loc></url>`).join('\n')}
</urlset>
`

export const LIVE_PAGE: Preview = {
  title: 'One Machine: interactive lessons on distributed systems',
  description:
    'Interactive lessons on distributed operating systems: RPC, multicast, transactions, replication and more.',
}

/** Adds the icon and the preview to index.html. The single file makes no requests, so it holds its icon. */
export function previews(): Plugin {
  let icon = iconTag('./')
  return {
    name: 'one-machine:previews',
    configResolved({ mode }) {
      if (mode === 'single-file')
        icon = `<link rel="icon" href="data:image/png;base64,${readFileSync('public/icon.png', 'base64')}">`
    },
    transformIndexHtml: (html) =>
      html.replace('<!-- icon and preview -->', () => `${icon}\n${previewTags(LIVE_PAGE)}`),
  }
}

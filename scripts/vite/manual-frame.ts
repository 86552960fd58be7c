/** What surrounds a page of the manual: the site's header and theme, and the list of pages. */
import { readFileSync } from 'node:fs'
import { transform } from 'lightningcss'
import { Marked } from 'marked'
import { escapeHtml, iconTag } from './previews.ts'

export const pageOf = (file: string): string => `manual/${file.replace(/\.md$/, '.html')}`

/** Each page has its own copy, so that a page that is stored for offline use is complete. */
function styleSheet(): string {
  const files = ['src/ui/drawing/theme/tokens.css', 'scripts/vite/manual.css']
  const code = Buffer.concat(files.map((file) => readFileSync(file)))
  return transform({ filename: 'manual.css', code, minify: true }).code.toString()
}

/** Chooses as `firstTheme` does. Storage may be forbidden, and then the system's theme stays. */
const THEME = `const { dataset } = document.documentElement
dataset.theme = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light'
try { dataset.theme = localStorage.getItem('one-machine.theme') ?? dataset.theme } catch {}`

const logo = (): string => /<svg.*<\/svg>/.exec(readFileSync('index.html', 'utf8'))?.[0] ?? ''

type Link = readonly [file: string, title: string]

/** The tables under the README's “Documentation” are the manual's contents. */
function contents(): (readonly [heading: string, links: Link[]])[] {
  const [, section = ''] = readFileSync('README.md', 'utf8').split('## Documentation')
  return new Marked().lexer(section).flatMap((token) => {
    if (token.type !== 'table') return []
    const links = [...token.raw.matchAll(/^\| \[(.+?)\]\((.+?)\)/gm)].map(
      ([, title = '', file = '']): Link => [file, title],
    )
    return [[token.header[0].text, links] as const]
  })
}

function pageList(current: string, root: string, published: readonly string[]): string {
  const item = ([file, title]: Link): string =>
    `<li><a href="${root}${pageOf(file)}"${file === current ? ' aria-current="page"' : ''}>${escapeHtml(title)}</a></li>`
  const list = (links: readonly Link[]): string =>
    `<ul>${links
      .filter(([file]) => published.includes(file))
      .map(item)
      .join('')}</ul>`
  const first = list([
    ['README.md', 'Overview'],
    ['CHANGELOG.md', 'Changelog'],
  ])
  const groups = contents().map(([heading, links]) => `<h2>${heading}</h2>${list(links)}`)
  return `<nav id="manual-pages" aria-label="Pages of the manual">${first}${groups.join('')}</nav>`
}

interface Page {
  readonly file: string
  /** The way from the page to the site's folder. */
  readonly root: string
  readonly title: string
  /** Further markup for the head. */
  readonly head: string
  readonly content: string
}

export const framed = (
  { file, root, title, head, content }: Page,
  published: readonly string[],
): string => `<!doctype html><html lang="en"><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="darkreader-lock">${iconTag(root)}
<title>${title}</title><style>${styleSheet()}</style><script>${THEME}</script>${head}
<header><a class="mark" href="${root}" aria-label="One Machine, all lessons">${logo()}One Machine</a>
<a href="${root}${pageOf('README.md')}">Manual</a><a href="#manual-pages">All pages</a></header>
<main>${content}</main>${pageList(file, root, published)}</html>`

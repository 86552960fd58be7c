/** Publishes every lesson as a page of text under lessons/, with their contents, the index to the sources and a sitemap. */
import { readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import { LECTURE_INTRODUCTIONS } from '../../src/scenario/registry/lectures.ts'
import type { TextPageSource } from '../../src/ui/site/text-page/text-page.tsx'
import { withContentPolicy } from './content-policy.ts'
import { escapeHtml, iconTag, type Preview, previewTags, siteAddress, sitemap } from './previews.ts'
import type { Library } from './print-library.ts'
import { SOURCE_INDEX, sourceIndex } from './source-index.ts'
import { withStillScript } from './still-script.ts'
import { drawnLessons } from './text-page-cache.ts'

const CONTENTS = 'lessons/index.html'
const STYLE = 'lessons/style.css'
const TOKENS = 'src/ui/drawing/theme/tokens.css'
const fileOf = (id: string): string => `lessons/${id}/index.html`

/** No script chooses a theme here, so the dark one follows the system. */
const styleSheet = (): string =>
  readFileSync(TOKENS, 'utf8').replace(
    /@media screen \{\s*\[data-theme="dark"\]/,
    '@media screen and (prefers-color-scheme: dark) {\n  :root',
  ) + readFileSync('src/ui/site/text-page/text-page.css', 'utf8')

const framed = (root: string, preview: Preview, content: string): string =>
  withContentPolicy(`<!doctype html><html lang="en"><head><meta charset="utf-8">
<!-- content policy -->
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="darkreader-lock">
<title>${escapeHtml(preview.title)} · One Machine</title>
${previewTags(preview)}
${iconTag(root)}<link rel="stylesheet" href="${root}${STYLE}"></head><body>
<nav><a href="${root}">One Machine</a> <a href="${root}lessons/">All lessons as text</a> <a href="${root}${SOURCE_INDEX.path}">${SOURCE_INDEX.title}</a></nav>
<main>${content}</main></body></html>`)

export const framedLesson = ({ document }: TextPageSource, article: string): string =>
  framed(
    '../../',
    { title: document.title, description: document.asks, path: `lessons/${document.id}/` },
    article,
  )

function contents({ lectures, gallery }: Library): string {
  const title = 'All lessons as text'
  const description = `These ${gallery.length} lessons on distributed systems have pictures from simulated runs, questions with their answers, and further reading.`
  const sections = lectures.map(({ id, title: lecture, inClass, afterClass }, i) => {
    const items = [...inClass, ...afterClass]
      .flatMap((lesson) => gallery.find((card) => card.id === lesson) ?? [])
      .map(
        (card) =>
          `<dt><a href="${card.id}/">${escapeHtml(card.title)}</a></dt><dd>${escapeHtml(card.asks)}</dd>`,
      )
    return `<h2 id="${id}"><a href="#${id}">${i + 1}. ${escapeHtml(lecture)}</a></h2>
<p>${escapeHtml(LECTURE_INTRODUCTIONS[id] ?? '')}</p>
<dl>${items.map((item) => `<div>${item}</div>`).join('\n')}</dl>`
  })
  const chapters = lectures.map(
    (each) => `<li><a href="#${each.id}">${escapeHtml(each.title)}</a></li>`,
  )
  return framed(
    '../',
    { title, description, path: 'lessons/' },
    `<h1>${title}</h1><p>${description}</p><ol>${chapters.join('')}</ol>${sections.join('\n')}`,
  )
}

export function sourcesOf({ documents, gallery, glossary, lectures }: Library): TextPageSource[] {
  const order = lectures.flatMap(({ inClass, afterClass }) => [...inClass, ...afterClass])
  return documents
    .filter(({ id }) => gallery.some((card) => card.id === id))
    .map((document) => {
      const next = order[order.indexOf(document.id) + 1]
      const named = [...(document.notes?.readFirst ?? []), next]
      const cards = gallery.filter(({ id }) => named.includes(id))
      return {
        document,
        next,
        terms: glossary.filter(({ lessons, local }) => !local || lessons.includes(document.id)),
        titles: Object.fromEntries(cards.map(({ id, title }) => [id, title])),
      }
    })
}

/** The text of each file, by its path in the site. Only the lessons whose files are wanted are drawn. */
export async function textFiles(
  library: Library,
  isWanted: (file: string) => boolean = () => true,
  hasStills = false,
): Promise<Map<string, string>> {
  const sources = sourcesOf(library).filter(({ document }) => isWanted(fileOf(document.id)))
  const requests = sources.map((source) => ({ source, hasStills }))
  const lessons = requests.length > 0 ? await drawnLessons(requests) : []
  const files = new Map([
    [CONTENTS, contents(library)],
    [`${SOURCE_INDEX.path}index.html`, framed('../../', SOURCE_INDEX, sourceIndex(library))],
    [STYLE, styleSheet()],
  ])
  for (const [i, { article, stills }] of lessons.entries()) {
    const source = sources[i] as TextPageSource
    files.set(fileOf(source.document.id), framedLesson(source, article))
    for (const [file, text] of Object.entries(stills)) files.set(file, text)
  }
  const site = siteAddress()
  const paths = [
    '',
    'lessons/',
    SOURCE_INDEX.path,
    ...library.gallery.map(({ id }) => `lessons/${id}/`),
  ]
  return site ? files.set('sitemap.xml', sitemap(site, paths)) : files
}

/** The development server draws a page when it is asked for. */
export const servedTextPages = (library: () => Promise<Library>): Plugin => ({
  name: 'one-machine:served-text-pages',
  configureServer({ middlewares }) {
    // Two requests at once would write the same bundle.
    let previous: Promise<unknown> = Promise.resolve()
    middlewares.use(({ url = '' }, response, next) => {
      const path = url.replace(/\?.*/, '')
      if (!/^\/lessons(\/|$)/.test(path)) return next()
      if (/\/[\w-]+$/.test(path))
        return void response.writeHead(302, { location: `${path}/` }).end()
      const file = path.slice(1).replace(/\/$/, '/index.html')
      previous = previous
        .then(async () => {
          const text = (await textFiles(await library(), (each) => each === file)).get(file)
          const type = `text/${file === STYLE ? 'css' : 'html'}; charset=utf-8`
          response.writeHead(text ? 200 : 404, { 'content-type': type })
          response.end(text ?? readFileSync('public/404.html'))
        })
        .catch(next)
    })
  },
})

/** A build draws all pages, and the stills from the same runs, while it bundles the live page. */
export function builtTextPages(library: () => Promise<Library>): Plugin {
  let files: ReturnType<typeof textFiles>
  return {
    name: 'one-machine:built-text-pages',
    apply: 'build',
    config: () => ({ define: { 'import.meta.env.HAS_TEXT_PAGES': 'true' } }),
    buildStart() {
      // A wrong address should not be reported only after minutes of drawing.
      siteAddress()
      files = library().then((its) => textFiles(its, undefined, true))
      // `generateBundle` reports a failure.
      files.catch(() => undefined)
    },
    transformIndexHtml: async (html, { bundle = {} }) =>
      withStillScript(html, [...(await files).keys()], bundle),
    async generateBundle() {
      for (const [fileName, source] of await files)
        this.emitFile({ type: 'asset', fileName, source })
    },
  }
}

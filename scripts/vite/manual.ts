/** Publishes the Markdown documentation under manual/, where Help links to it. */
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { Marked } from 'marked'
import type { Plugin } from 'vite'
import { framed, pageOf } from './manual-frame.ts'

/** The docs' links to scenarios name the development server. */
const LOCAL_PAGE = 'http://localhost:5173/'
/** The file that the guide to protocols asks its reader to save. */
const EXAMPLE = 'src/testing/fixtures/paxos.py'

/** A renamed system's pages are also published under its former name, so that released addresses keep working. */
const FORMER_NAMES = {
  'file-server-capacity': 'capacity',
  'kernel-structure': 'structure',
  'whole-file-transfer': 'transfer',
}

/** Released pages that are now part of another page. Their addresses redirect. */
const MOVED = {
  'checks-and-metrics': 'records-and-checks.html#checks',
  development: 'testing.html',
  editor: 'writing-a-scenario.html#the-editor',
  faults: 'scenario-format.html#faults',
  kernel: 'writing-a-system.html#the-kernel',
  'lesson-view': 'writing-a-system.html#the-diagram',
  machines: 'scenario-format.html#machines',
  mechanisms: 'systems.html',
  moments: 'systems.html#key-moments',
  programs: 'systems.html#programs',
  records: 'records-and-checks.html#records',
  sharing: 'teachers.html#sharing-embedding-and-exporting',
  'the-page': 'students.html#the-page',
  verification: 'testing.html#verifying-a-system',
  'writing-lessons': 'writing-a-scenario.html#writing-a-lesson',
  'your-own-scenario': 'writing-a-scenario.html#your-own-scenario',
}

/** Released pages of which some sections are now in another file. Their anchors lead there. */
const SPLIT: Readonly<Record<string, string>> = {
  'ARCHITECTURE.md': 'docs/recipes.md',
  'docs/figures.md': 'bench/README.md',
  'docs/protocols.md': 'docs/exercises.md',
  'docs/shell.md': 'docs/scenario-text.md',
  'docs/writing-a-system.md': 'docs/pictures.md',
}

const anchorsOf = (html: string): string[] =>
  [...html.matchAll(/<h\d id="([\w-]+)"/g)].map(([, id]) => `#${id}`)

function render(file: string, files: readonly string[]): string {
  const root = '../'.repeat(file.split('/').length)
  // Null for a file that is not published, such as source code.
  const resolve = (href: string): string | null => {
    if (href.startsWith(LOCAL_PAGE)) return root + href.slice(LOCAL_PAGE.length)
    if (/^(https?:|#)/.test(href)) return href
    const target = posix.join(posix.dirname(file), href.replace(/#.*/, ''))
    if (target.startsWith('public/')) return root + target.slice('public/'.length)
    return files.includes(target) ? href.replace('.md', '.html') : null
  }
  const marked = new Marked({
    walkTokens(token) {
      if (token.type !== 'link' && token.type !== 'image') return
      const href = resolve(token.href)
      Object.assign(token, href === null ? { type: 'text' } : { href })
    },
    renderer: {
      heading({ depth, text, tokens }) {
        const id = text
          .toLowerCase()
          .replace(/[^\w -]/g, '')
          .replaceAll(' ', '-')
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`
      },
    },
  })
  const text = readFileSync(file, 'utf8')
  const other = SPLIT[file]
  const forward = other
    ? `<script>if (${JSON.stringify(anchorsOf(render(other, files)))}.includes(location.hash)) location.replace('${root}${pageOf(other)}' + location.hash)</script>`
    : ''
  const title = /^# (.*)/m.exec(text)?.[1] ?? file
  const content = marked.parse(text, { async: false })
  return framed({ file, root, title, head: forward, content }, files)
}

/** The script keeps an anchor that the new page still has; the refresh serves hosts that forbid inline scripts. */
function redirect(address: string, target: string): string {
  const anchors = anchorsOf(target)
  const [page] = address.split('#')
  return `<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,">
<script>location.replace(${JSON.stringify(anchors)}.includes(location.hash) ? '${page}' + location.hash : '${address}')</script>
<meta http-equiv="refresh" content="0; url=${address}"><title>This page has moved</title>
<main><a href="${address}">This page has moved.</a></main></html>`
}

export function manual(): Plugin {
  return {
    name: 'one-machine:manual',
    generateBundle() {
      const pages = ['docs', 'src/systems'].flatMap((folder) =>
        readdirSync(folder, { recursive: true, encoding: 'utf8' })
          .filter((file) => /\.(md|png|svg|gif)$/.test(file))
          .map((file) => `${folder}/${file.replaceAll('\\', '/')}`),
      )
      const files = [
        'README.md',
        'CHANGELOG.md',
        'ARCHITECTURE.md',
        'src/README.md',
        'bench/README.md',
        EXAMPLE,
        ...pages,
      ]
      for (const file of files) {
        const source = file.endsWith('.md') ? render(file, files) : readFileSync(file)
        this.emitFile({ type: 'asset', fileName: pageOf(file), source })
        for (const [name, former] of Object.entries(FORMER_NAMES)) {
          const alias = file.replace(`src/systems/${name}/`, `src/systems/${former}/`)
          if (alias !== file) this.emitFile({ type: 'asset', fileName: pageOf(alias), source })
        }
      }
      for (const [name, address] of Object.entries(MOVED)) {
        const file = `docs/${address.replace(/\.html.*/, '.md')}`
        const target = render(file, files) + (SPLIT[file] ? render(SPLIT[file], files) : '')
        const source = redirect(address, target)
        this.emitFile({ type: 'asset', fileName: pageOf(`docs/${name}.md`), source })
      }
    },
  }
}

// @slow
// How the build, the development server and the package draw the pages of text. e2e/text-pages.spec.ts reads the built ones.
// @isolated
import { once } from 'node:events'
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createServer } from 'vite'
import { expect, onTestFinished, test, vi } from 'vitest'
import { withTextPages } from '../../src/cli/text-pages.ts'
import {
  documents,
  gallery,
  glossary,
  lectures,
  libraryDocument,
  sources,
} from '../../src/scenario/registry/catalogue.ts'
import { recordPages } from '../../src/testing/release/record/pages.ts'
import { stillFile } from '../../src/ui/site/still/still-file.ts'
import { linkTo } from '../../src/ui/store/links/plain-links.ts'
import { cache } from '../lib/project.mjs'
import { packTextPages } from './packed-text-pages.ts'
import { previewTags, siteAddress } from './previews.ts'
import { drawnLessons } from './text-page-cache.ts'
import { servedTextPages, textFiles } from './text-pages.ts'

const library = { documents, gallery, glossary, lectures, sources }

test('a lesson and its stills are drawn again only if it has changed, and a plot’s error fails the build', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const draw = (document) =>
    drawnLessons([{ source: { document, terms: [], titles: {} }, hasStills: true }], folder)
  const writtenAt = () => statSync(join(folder, 'rpc-stubs.txt')).mtimeMs
  const lesson = libraryDocument('rpc-stubs')
  const first = [await draw(lesson), writtenAt()]
  expect([await draw(lesson), writtenAt()]).toEqual(first)
  const links = [linkTo(lesson), ...recordPages(lesson).map(({ link }) => link)]
  expect(Object.keys(first[0][0].stills).sort()).toEqual(links.map(stillFile).sort())
  const story = [{ ...lesson.story[0], figures: ['plot:missing'] }, ...lesson.story.slice(1)]
  await expect(draw({ ...lesson, story })).rejects.toThrow(
    /rpc-stubs could not be drawn.*plot:missing failed/,
  )
}, 240_000)

test('the development server draws a page when it is asked for', async () => {
  const server = await createServer({
    configFile: false,
    logLevel: 'silent',
    plugins: [servedTextPages(async () => library)],
    optimizeDeps: { noDiscovery: true },
    server: { host: '127.0.0.1', port: 0, ws: false, watch: null },
  })
  onTestFinished(() => server.close())
  await server.listen()
  const get = (path) => fetch(`${server.resolvedUrls.local[0]}lessons/${path}`)
  const page = await get('rpc-stubs')
  expect(page.url).toMatch(/rpc-stubs\/$/)
  expect(await page.text()).toContain(`<h1>${libraryDocument('rpc-stubs').title}</h1>`)
  expect((await get('style.css')).headers.get('content-type')).toContain('text/css')
  expect((await get('nothing/')).status).toBe(404)
}, 240_000)

test('the package’s server draws the same page as the build', async () => {
  // The script finds its packages from here, as it does in an installed package.
  const folder = join(cache, `packed-text-pages-${process.pid}`)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  await packTextPages(library, folder)
  expect(readdirSync(folder)).toEqual(expect.arrayContaining(gallery.map(({ id }) => `${id}.json`)))
  const server = createHttpServer(withTextPages(folder, (_, response) => response.end()))
  onTestFinished(() => void server.close())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const file = 'lessons/rpc-stubs/index.html'
  const page = await (await fetch(`http://127.0.0.1:${server.address().port}/${file}`)).text()
  expect(page).toBe((await textFiles(library, (each) => each === file)).get(file))
}, 240_000)

test('each chapter of the contents begins with two sentences', async () => {
  const contents = (await textFiles(library, () => false)).get('lessons/index.html')
  const introductions = [...contents.matchAll(/<\/h2>\n<p>(.*?)<\/p>/g)]
  expect(introductions.map(([, text]) => text.match(/\.( |$)/g)?.length)).toEqual(
    lectures.map(() => 2),
  )
})

test('the preview’s picture, its address and the sitemap need the site’s address', async () => {
  onTestFinished(() => vi.unstubAllEnvs())
  const filesAt = (address) => {
    vi.stubEnv('ONE_MACHINE_SITE_URL', address)
    return textFiles(library, () => false)
  }
  const without = await filesAt('')
  expect(without.has('sitemap.xml')).toBe(false)
  expect(without.get('lessons/index.html')).not.toMatch(/og:(image|url)/)
  const files = await filesAt('https://example.org/course')
  expect(files.get('lessons/index.html')).toContain('"https://example.org/course/preview.png"')
  expect(files.get('lessons/index.html')).toContain(
    'og:url" content="https://example.org/course/lessons/"',
  )
  expect(previewTags({ title: 'The live page', description: '' })).not.toContain('og:url')
  for (const { id } of gallery)
    expect(files.get('sitemap.xml')).toContain(`<loc>https://example.org/course/lessons/${id}/<`)
  for (const wrong of ['example.org', 'ftp://example.org', 'https://example.org/#s=1'])
    expect(() => siteAddress(wrong)).toThrow('ONE_MACHINE_SITE_URL must be an address')
  expect(previewTags({ title: '"><b>', description: '' })).not.toContain('<b>')
})

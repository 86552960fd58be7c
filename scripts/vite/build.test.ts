// @slow
// The library as the development server and the build give it to the page.
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { Script } from 'node:vm'
import { rolldown } from 'rolldown'
import { createServer, normalizePath } from 'vite'
import { expect, onTestFinished, test } from 'vitest'
import { documents, gallery } from '../../src/scenario/registry/catalogue.ts'
import { bundledPage } from './bundled-page.ts'
import { bundledWorkers } from './bundled-worker.ts'
import { isSource } from './evaluated.ts'
import { definition, generateChunks, LOADER, startCall } from './joined-chunks.ts'
import { scenarioLibrary } from './library.ts'
import { PAGE_PACKAGES } from './packages.ts'

async function serve() {
  const server = await createServer({
    configFile: false,
    cacheDir: 'node_modules/.cache/one-machine/test-server',
    logLevel: 'silent',
    plugins: [scenarioLibrary()],
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null, preTransformRequests: false },
  })
  onTestFinished(() => server.close())
  return server
}

const asData = (value) => JSON.parse(JSON.stringify(value))

test('the page gets the cards and documents of the catalogue', async () => {
  const library = await (await serve()).ssrLoadModule('virtual:library')
  expect(library.cards).toEqual(asData(gallery))
  expect(Object.keys(library.documents)).toEqual(documents.map(({ id }) => id))
  const last = documents.at(-1)
  expect((await library.documents[last.id]()).default).toEqual(asData(last))
})

test('ONE_MACHINE_THUMBNAILS=off leaves out the thumbnails', async () => {
  const { ONE_MACHINE_THUMBNAILS = '' } = process.env
  onTestFinished(() => void Object.assign(process.env, { ONE_MACHINE_THUMBNAILS }))
  process.env.ONE_MACHINE_THUMBNAILS = 'off'
  const library = await (await serve()).ssrLoadModule('virtual:library')
  expect((await library.films()).default).toEqual({})
})

test('ONE_MACHINE_PRACTICE=off leaves out the pools', async () => {
  const pooled = async (setting) => {
    process.env.ONE_MACHINE_PRACTICE = setting
    return Object.keys((await (await serve()).ssrLoadModule('virtual:library')).pools)
  }
  const { ONE_MACHINE_PRACTICE = '' } = process.env
  onTestFinished(() => void Object.assign(process.env, { ONE_MACHINE_PRACTICE }))
  expect(await pooled('')).toContain('two-phase-commit')
  expect(await pooled('off')).toEqual([])
})

test('the server reloads the library after a change of a protocol', async () => {
  const { environments, watcher } = await serve()
  await environments.client.transformRequest('virtual:library')
  const module = environments.client.moduleGraph.getModuleById('\0virtual:library')
  expect(module.transformResult).not.toBeNull()
  watcher.emit(
    'change',
    normalizePath(resolve('src/systems/consensus/scenarios/paxos/protocol.py')),
  )
  await expect.poll(() => module.transformResult, { timeout: 60_000 }).toBeNull()
})

test.each([
  ['src/systems/consensus/scenarios/paxos/protocol.py', true],
  ['src/simulation/kernel/kernel.ts', true],
  ['src/simulation/kernel/kernel.test.ts', false],
  ['src/ui/store/store.ts', false],
  ['test-results/report.json', false],
])('in a checkout below a folder named src, the library depends on %s: %s', (file, expected) => {
  const checkout = resolve('/home/teacher/src/one-machine')
  expect(isSource(normalizePath(resolve(checkout, file)), checkout)).toBe(expected)
})

test('npm start serves the page and the workers as bundles, and builds the page again after an edit', async () => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'one-machine-')))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const source = join(root, 'src/main.ts')
  mkdirSync(join(root, 'src'))
  writeFileSync(join(root, 'index.html'), '<script type="module" src="/src/main.ts"></script>')
  writeFileSync(source, 'alert("original")')
  const server = await createServer({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [bundledPage({}), bundledWorkers()],
    server: { host: '127.0.0.1', port: 0, watch: null },
  })
  onTestFinished(() => server.close())
  const [site] = (await server.listen()).resolvedUrls.local
  const get = async (path) => (await fetch(new URL(path, site))).text()
  const script = async () => get(/assets\/[^"]+/.exec(await get('?embed=1'))[0])
  expect(await script()).toContain('original')
  writeFileSync(source, 'alert("edited")')
  server.watcher.emit('change', normalizePath(source))
  await expect.poll(script, { timeout: 60_000 }).toContain('edited')
  // A classic script, as which the worker starts, cannot import anything.
  for (const name of ['simulation', 'what-if', 'text']) {
    const worker = await get(`${name}.worker.js`)
    expect(() => new Script(worker), name).not.toThrow()
    expect(worker, name).toContain('self.onmessage')
  }
})

test('the server knows every package that the page imports', () => {
  const imported = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file) && !/^(cli|testing)\b/.test(file))
    .flatMap((file) => [
      ...readFileSync(`src/${file}`, 'utf8').matchAll(
        /(?:^(?:import .*|\}) from |await import\()'([\w@][^':]*)'/gm,
      ),
    ])
    .map(([, name]) => name)
  expect(new Set(imported)).toEqual(new Set(PAGE_PACKAGES))
})

test('a worker’s joined chunks share their variables, and keep text that looks like an import', async () => {
  const sources = {
    counter: 'export let count = 0; export const add = () => count++',
    later: `import { add } from 'counter'; add(); export const text = 'import"x";'`,
    main: `import { add, count } from 'counter'; add()
      export const result = import('later').then(({ text }) => [count, text])`,
  }
  const plugins = [{ name: 'sources', resolveId: (id) => id, load: (id) => sources[id] }]
  const chunks = await generateChunks(await rolldown({ input: ['main', 'counter'], plugins }), true)
  expect(chunks).toHaveLength(3)
  const script = new Script([LOADER, ...chunks.map(definition), startCall('main')].join(''))
  expect(await script.runInNewContext().result).toEqual([2, 'import"x";'])
})

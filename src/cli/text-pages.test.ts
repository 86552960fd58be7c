// @slow
// A script that counts its runs stands in for the drawing here. scripts/vite/text-pages.test.ts uses the real one.
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { withTextPages } from './text-pages.ts'

const PRINT = `import { appendFileSync, readFileSync } from 'node:fs'
const text = JSON.parse(readFileSync(process.argv[2], 'utf8'))
appendFileSync(new URL('drawn.txt', import.meta.url), text)
process.stdout.write(text)`

async function serve() {
  const folder = mkdtempSync(join(tmpdir(), 'one-machine-'))
  const write = (name, text) => writeFileSync(join(folder, name), text)
  write('print.mjs', PRINT)
  write('paxos.json', '"Paxos’s page"')
  const server = createServer(withTextPages(folder, (_, response) => response.end('a file')))
  onTestFinished(() => {
    server.close()
    rmSync(folder, { recursive: true })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const get = (path) => fetch(`http://127.0.0.1:${server.address().port}/lessons/${path}`)
  const text = async (path) => (await get(path)).text()
  return { get, text, write, drawn: () => readFileSync(join(folder, 'drawn.txt'), 'utf8') }
}

test('a page is drawn once for all its addresses and readers', async () => {
  const { get, text, drawn } = await serve()
  const paths = ['paxos', 'paxos/', 'paxos/?from=chat', 'paxos/index', 'paxos/index.html']
  expect(await Promise.all(paths.map(text))).toEqual(paths.map(() => 'Paxos’s page'))
  const { url, headers } = await get('paxos?from=chat')
  expect(url).toMatch(/\/lessons\/paxos\/\?from=chat$/)
  expect(headers.get('content-type')).toBe('text/html; charset=utf-8')
  expect(drawn()).toBe('Paxos’s page')
})

test('every other address is left to the site’s files', async () => {
  const { text } = await serve()
  const paths = ['', 'style.css', 'sources/', 'print/', 'paxos.json', 'paxos/more']
  expect(await Promise.all(paths.map(text))).toEqual(paths.map(() => 'a file'))
})

test('a page that fails holds up no other, and is tried again', async () => {
  const { get, text, write } = await serve()
  const report = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  onTestFinished(() => report.mockRestore())
  write('raft.json', 'damaged')
  expect((await get('raft/')).status).toBe(500)
  expect(report).toHaveBeenCalledWith(expect.stringContaining('is not valid JSON'))
  expect(await text('paxos/')).toBe('Paxos’s page')
  write('raft.json', '"Raft’s page"')
  expect(await text('raft/')).toBe('Raft’s page')
})

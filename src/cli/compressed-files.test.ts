import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { withCompression } from './compressed-files.ts'

const TEXT = 'The coordinator sends “PREPARE”. '.repeat(100)
const server = createServer()
let site = ''
const get = (path, headers = {}) =>
  fetch(`http://127.0.0.1:${server.address().port}${path}`, { headers })

beforeAll(async () => {
  site = mkdtempSync(join(tmpdir(), 'one-machine-'))
  mkdirSync(join(site, 'lessons'))
  for (const name of ['index.html', 'lessons/index.html', 'a.js', 'a.txt', 'a.png', 'gone.js'])
    writeFileSync(join(site, name), TEXT)
  server.on(
    'request',
    withCompression(site, (_, response) => response.end('plain')),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
afterAll(() => {
  server.close()
  rmSync(site, { recursive: true })
})

test.each([
  ['/?embed=1', 'text/html'],
  ['/lessons/', 'text/html'],
  ['/a.js', 'text/javascript'],
  ['/a.txt', 'text/plain'],
])('%s is compressed, and is not sent again to a browser that has it', async (path, type) => {
  const response = await get(path)
  const headers = Object.fromEntries(response.headers)
  expect(await response.text()).toBe(TEXT)
  expect(headers['content-type']).toContain(type)
  expect(Number(headers['content-length'])).toBeLessThan(TEXT.length / 10)
  expect((await get(path, { 'if-none-match': headers.etag })).status).toBe(304)
})

test.each([
  ['/a.png', 'gzip'],
  ['/missing.js', 'gzip'],
  ['/a.js', 'identity'],
  ['/a.js', 'br, gzip;q=0'],
])('%s is not compressed for a client that accepts %s', async (path, encodings) => {
  expect(await (await get(path, { 'accept-encoding': encodings })).text()).toBe('plain')
})

test('a file that cannot be read is an error only until it is back', async () => {
  rmSync(join(site, 'gone.js'))
  expect((await get('/gone.js')).status).toBe(500)
  writeFileSync(join(site, 'gone.js'), TEXT)
  expect(await (await get('/gone.js')).text()).toBe(TEXT)
})

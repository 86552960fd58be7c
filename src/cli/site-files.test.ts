// @slow
// Every request goes to the server that this file starts on loopback.
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, request as httpRequest, METHODS } from 'node:http'
import { connect } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { siteFiles, withCompression } from './site-files.ts'

const TEXT = 'The coordinator sends “PREPARE”. '.repeat(100)
const FILES = ['index.html', 'lessons/index.html', 'a.js', 'a.txt', 'a.png', 'a b.html']
const REMOVED = ['gone.js', 'gone.png']
const UNPUBLISHED = ['../beside.txt', '.hidden']
const server = createServer()
let site = ''
const get = (path, headers = {}) =>
  fetch(`http://127.0.0.1:${server.address().port}${path}`, { headers, redirect: 'manual' })

beforeAll(async () => {
  site = join(mkdtempSync(join(tmpdir(), 'one-machine-')), 'site')
  mkdirSync(join(site, 'lessons'), { recursive: true })
  for (const name of [...FILES, ...REMOVED, ...UNPUBLISHED]) writeFileSync(join(site, name), TEXT)
  writeFileSync(join(site, '404.html'), 'Page not found')
  server.on('request', withCompression(siteFiles(site)))
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
afterAll(() => {
  server.close()
  rmSync(join(site, '..'), { recursive: true })
})

test.each([
  ['/?embed=1', 'text/html'],
  ['/lessons/', 'text/html'],
  ['/a%20b', 'text/html'],
  ['/a.js', 'text/javascript'],
  ['/a.txt', 'text/plain'],
])('%s is compressed, and is not sent again to a browser that has it', async (path, type) => {
  const response = await get(path)
  const headers = Object.fromEntries(response.headers)
  expect(await response.text()).toBe(TEXT)
  expect(headers['content-type']).toContain(type)
  expect(headers['content-encoding']).toBe('gzip')
  // `fetch` would otherwise add `no-cache`, which asks for the whole file.
  const again = await get(path, { 'if-none-match': headers.etag, 'cache-control': 'max-age=0' })
  expect(again.status).toBe(304)
})

test.each([
  ['/a.png', 'gzip'],
  ['/a.js', 'identity'],
  ['/a.js', 'gzip;q=0'],
])('%s is not compressed for a client that accepts %s', async (path, encodings) => {
  const response = await get(path, { 'accept-encoding': encodings })
  expect([response.headers.get('content-encoding'), await response.text()]).toEqual([null, TEXT])
})

test.each([
  ['-2', 206, TEXT.slice(-2)],
  ['100-50', 416, ''],
  ['99999-', 416, ''],
])('the range %s gets the status %i', async (range, status, text) => {
  const response = await get('/a.png', { range: `bytes=${range}` })
  expect([response.status, await response.text()]).toEqual([status, text])
})

test('a range of a text is not compressed, because its numbers count the bytes that are sent', async () => {
  // `fetch` asks for no compression when it asks for a range.
  const headers = { range: 'bytes=0-1999', 'accept-encoding': 'gzip' }
  const { port } = server.address()
  const [response] = await once(
    httpRequest({ host: '127.0.0.1', port, path: '/a.txt', headers }).end(),
    'response',
  )
  expect(response.statusCode).toBe(206)
  expect(await buffer(response)).toEqual(Buffer.from(TEXT).subarray(0, 2000))
})

test.each(['/lessons/nope/', '/%23s=1p.paxos@1', '/%', '/..%2fbeside.txt', '/.hidden'])(
  '%s gets 404.html',
  async (path) => {
    const response = await get(path)
    expect([response.status, await response.text()]).toEqual([404, 'Page not found'])
    expect(response.headers.get('content-type')).toContain('text/html')
  },
)

test('a folder gets its final slash', async () => {
  expect((await get('/lessons')).headers.get('location')).toBe('/lessons/')
  expect((await get('/lessons?path=rpc')).headers.get('location')).toBe('/lessons/?path=rpc')
})

test.each(REMOVED)('%s is missing only until it is written again', async (name) => {
  rmSync(join(site, name))
  expect((await get(`/${name}`)).status).toBe(404)
  writeFileSync(join(site, name), TEXT)
  expect(await (await get(`/${name}`)).text()).toBe(TEXT)
})

/** `fetch` would correct or refuse most of these requests. */
async function statusOf({ method, path, headers, hangsUp }) {
  const lines = [['Host', 'localhost'], ['Connection', 'close'], ...headers]
  const text = `${method} ${path} HTTP/1.1\r\n${lines.map((line) => `${line.join(': ')}\r\n`).join('')}\r\n`
  const socket = connect(server.address().port, '127.0.0.1')
  let reply = ''
  socket.on('data', (chunk) => {
    reply += chunk
  })
  socket.write(text, () => hangsUp && socket.destroy())
  await new Promise((resolve) => socket.on('close', resolve).on('error', resolve))
  return reply.split(' ')[1] ?? 'none'
}

test('no request ends the server, or makes it fail', async () => {
  const pieces = fc.constantFrom(...FILES, '/', '..', '\\', '?', '#', '%', '%00', '%ff', 'é')
  const bound = fc.oneof(fc.constant(''), fc.integer({ min: -9, max: 5000 }))
  const range = fc.tuple(bound, bound).map((bounds) => ['Range', `bytes=${bounds.join('-')}`])
  const header = fc.tuple(
    fc.constantFrom('Range', 'If-Range', 'If-None-Match', 'Accept-Encoding', 'Expect', 'Upgrade'),
    fc.oneof(fc.constantFrom('gzip', 'gzip;q=..', '*'), fc.string({ unit: 'binary-ascii' })),
  )
  const requests = fc.record({
    method: fc.oneof(
      fc.constant('GET'),
      fc.constantFrom('HEAD', 'get'),
      fc.constantFrom(...METHODS),
    ),
    path: fc.oneof(
      fc.constantFrom('*', '/lessons', ...FILES.map((name) => `/${name}`)),
      fc.array(fc.oneof(pieces, fc.string()), { maxLength: 4 }).map((all) => `/${all.join('')}`),
    ),
    headers: fc.array(fc.oneof(range, header), { maxLength: 3 }),
    hangsUp: fc.constantFrom(false, false, false, true),
  })
  const statuses = new Set()
  await fc.assert(
    fc.property(requests, async (request) => {
      const status = await statusOf(request)
      statuses.add(status)
      // Node itself closes the connection after CONNECT.
      if (!request.hangsUp && request.method !== 'CONNECT') expect(status).toMatch(/^[234]\d\d$/)
    }),
    { seed: 1, numRuns: 500 },
  )
  expect([...statuses]).toEqual(expect.arrayContaining(['200', '301', '400', '404', 'none']))
  expect(await (await get('/a.png')).text()).toBe(TEXT)
})

/** Answers requests with the site's files. Each is read and compressed only once, because a whole class requests it at the same moment. */
import { createHash } from 'node:crypto'
import { readdirSync, statSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import { extname, join, sep } from 'node:path'
import { unescape as decodeLeniently } from 'node:querystring'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'

const NOT_FOUND = '/404.html'
const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.gif': 'image/gif',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.png': 'image/png',
  '.py': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.xml': 'application/xml; charset=utf-8',
}

interface Content {
  readonly body: Buffer
  readonly etag: string
}

async function read(file: string, isCompressed: boolean): Promise<Content> {
  const plain = await readFile(file)
  const body = isCompressed ? await promisify(gzip)(plain) : plain
  return { body, etag: `"${createHash('sha256').update(body).digest('base64url')}"` }
}

function acceptsGzip(encodings: string): boolean {
  const [isListed, weight = 1] = /\bgzip\s*(?:;\s*q=([\d.]+))?/i.exec(encodings) ?? []
  return Boolean(isListed) && Number(weight) > 0
}

/** A request only chooses among these paths, so none of its text reaches the file system. */
const pathsIn = (site: string): string[] =>
  readdirSync(site, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(site, name)).isFile())
    .map((name) => `/${name.replaceAll(sep, '/')}`)
    .filter((path) => !path.includes('/.'))

/** A request for a range gets the whole file, as HTTP allows. */
export function siteFiles(site: string): RequestListener {
  const paths = new Set(pathsIn(site))
  const cache = new Map<string, Promise<Content>>()

  function contentOf(path: string, isCompressed: boolean): Promise<Content> {
    const key = `${isCompressed} ${path}`
    const content = cache.get(key) ?? read(join(site, path), isCompressed)
    cache.set(key, content)
    content.catch(() => cache.delete(key))
    return content
  }

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<unknown> {
    const { url = '', headers } = request
    const path = decodeLeniently(url.replace(/[?#].*/, ''))
    // A page of text has relative links, which need the final slash of its address.
    if (paths.has(`${path}/index.html`)) {
      const location = encodeURI(`${path}/`) + new URL(`http://site/${url}`).search
      return response.writeHead(302, { location }).end()
    }
    const names = [path.replace(/\/$/, '/index.html'), `${path}.html`]
    const found = names.find((name) => paths.has(name))
    const type = TYPES[extname(found ?? NOT_FOUND)] ?? 'application/octet-stream'
    const isCompressed = type.includes('charset') && acceptsGzip(String(headers['accept-encoding']))
    const { body, etag } = await contentOf(found ?? NOT_FOUND, isCompressed)
    response.setHeader('vary', 'Accept-Encoding').setHeader('cache-control', 'no-cache')
    if (found) response.setHeader('etag', etag)
    if (found && headers['if-none-match'] === etag) return response.writeHead(304).end()
    if (isCompressed) response.setHeader('content-encoding', 'gzip')
    response.writeHead(found ? 200 : 404, { 'content-type': type, 'content-length': body.length })
    return response.end(body)
  }

  return (request, response) =>
    void answer(request, response).catch(() => {
      response.statusCode = 500
      response.end('The file could not be read. Start the server again.')
    })
}

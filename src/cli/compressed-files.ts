/** Sends the site's text files with gzip. Each is compressed only once, because a whole class requests it at the same moment. */
import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import type { RequestListener } from 'node:http'
import { extname, join, sep } from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'

const TEXT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain',
}

interface Compressed {
  readonly body: Buffer
  readonly etag: string
}

async function compress(file: string): Promise<Compressed> {
  const body = await promisify(gzip)(await readFile(file))
  return { body, etag: `"${createHash('sha256').update(body).digest('base64url')}"` }
}

function acceptsGzip(encodings: string): boolean {
  const [isListed, weight = 1] = /\bgzip\s*(?:;\s*q=([\d.]+))?/i.exec(encodings) ?? []
  return Boolean(isListed) && Number(weight) > 0
}

/** Leaves every other request to `servePlain`. */
export function withCompression(site: string, servePlain: RequestListener): RequestListener {
  const names = readdirSync(site, { recursive: true, encoding: 'utf8' })
  const paths = new Set(names.map((name) => `/${name.replaceAll(sep, '/')}`))
  const cache = new Map<string, Promise<Compressed>>()
  return (request, response) => {
    const { url = '', headers } = request
    const path = url.replace(/\?.*/, '').replace(/\/$/, '/index.html')
    const type = paths.has(path) && TEXT_TYPES[extname(path)]
    response.setHeader('vary', 'Accept-Encoding')
    if (!type || !acceptsGzip(String(headers['accept-encoding'])))
      return servePlain(request, response)
    const compressed = cache.get(path) ?? compress(join(site, path))
    cache.set(path, compressed)
    compressed.then(
      ({ body, etag }) => {
        response.setHeader('etag', etag).setHeader('cache-control', 'no-cache')
        if (headers['if-none-match'] === etag) return response.writeHead(304).end()
        response.setHeader('content-type', `${type}; charset=utf-8`)
        return response.setHeader('content-encoding', 'gzip').end(body)
      },
      () => {
        cache.delete(path)
        response.writeHead(500).end('The file could not be read. Start the server again.')
      },
    )
  }
}

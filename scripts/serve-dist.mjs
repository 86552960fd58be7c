// Serves dist/ for the browser tests, with the classroom's server but without its compression:
//   /one-machine/   as most hosts send it
//   /shared/        with Access-Control-Allow-Origin: *, which a sandboxed frame needs
//   /blank          an empty page of the same origin
import { createServer } from 'node:http'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { bundle, root } from './lib/project.mjs'

const port = Number(process.argv[2] ?? 4791)
const { siteFiles } = await import(
  pathToFileURL(await bundle('src/cli/site-files.ts', ['src/cli'])).href
)
const sendFile = siteFiles(join(root, 'dist'))

createServer((request, response) => {
  const { url = '' } = request
  const [, mount, rest] = /^\/(one-machine|shared)(\/.*)/.exec(url) ?? []
  if (!mount) {
    response.writeHead(/^\/blank(\?|$)/.test(url) ? 200 : 404, { 'content-type': 'text/html' })
    response.end('<link rel="icon" href="data:,">')
    return
  }
  if (mount === 'shared') response.setHeader('access-control-allow-origin', '*')
  // An asset's name changes with its content. The browser keeps compiled code only for what it may cache.
  response.setHeader(
    'cache-control',
    url.includes('/assets/') ? 'max-age=3600, immutable' : 'no-store',
  )
  // A redirect is made from `originalUrl`, and so stays below the mount point.
  sendFile(Object.assign(request, { url: rest, originalUrl: url }), response)
}).listen(port, '127.0.0.1')

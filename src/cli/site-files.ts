/** Answers requests with the site's files, for the classroom and for the browser tests. */
import { readFile } from 'node:fs/promises'
import type { RequestListener } from 'node:http'
import { join } from 'node:path'
import compression from 'compression'
import serveStatic from 'serve-static'

const PARTIAL_CONTENT = 206

export function siteFiles(site: string): RequestListener {
  const sendFile = serveStatic(site, { extensions: ['html'] })
  return (request, response) =>
    sendFile(request, response, async (error) => {
      // A file that fails while it is being sent cannot have the length that was promised.
      if (response.hasHeader('content-length')) return response.destroy()
      if (error) return response.writeHead(error.status).end()
      // This page restores links whose `#` a mail filter has turned into `%23`.
      const page = await readFile(join(site, '404.html')).catch(() => 'Page not found')
      return response.writeHead(404, { 'content-type': 'text/html; charset=utf-8' }).end(page)
    })
}

export function withCompression(listener: RequestListener): RequestListener {
  // A range counts the bytes that are sent, but the library would compress them afterwards.
  const filter: typeof compression.filter = (request, response) =>
    response.statusCode !== PARTIAL_CONTENT && compression.filter(request, response)
  // Its types ask for Express, but it uses only what Node's own server provides.
  const compress = compression({ filter }) as unknown as ReturnType<typeof serveStatic>
  return (request, response) => compress(request, response, () => listener(request, response))
}

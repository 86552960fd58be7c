/** Draws a lesson's page of text when it is first requested, from the files that scripts/vite/packed-text-pages.ts has written. */
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import type { RequestListener } from 'node:http'
import { join } from 'node:path'
import { promisify } from 'node:util'

const PAGE = /^\/lessons\/([\w-]+)(\/(?:index(?:\.html)?)?)?(\?.*)?$/

/** Drawing takes seconds, so a process of its own does it while the server goes on answering. */
async function drawn(script: string, file: string): Promise<string> {
  const options = { env: { ...process.env, NODE_ENV: 'production' }, maxBuffer: 2 ** 26 }
  const args = ['--max-semi-space-size=64', '--no-experimental-webstorage', script, file]
  return (await promisify(execFile)(process.execPath, args, options)).stdout
}

export function withTextPages(folder: string, listener: RequestListener): RequestListener {
  const pages = new Map<string, Promise<string>>()
  // One page is drawn at a time, so that a program that follows every link cannot exhaust the memory.
  let previous: Promise<unknown> = Promise.resolve()
  function pageOf(file: string): Promise<string> {
    const known = pages.get(file)
    if (known) return known
    const page = previous.then(() => drawn(join(folder, 'print.mjs'), file))
    pages.set(file, page)
    previous = page.catch((error: Error) => {
      pages.delete(file)
      process.stderr.write(`A page of text could not be drawn. ${error.message}\n`)
    })
    return page
  }
  return (request, response) => {
    const [, id, slash, query = ''] = PAGE.exec(request.url ?? '') ?? []
    const file = id && join(folder, `${id}.json`)
    if (!file || !existsSync(file)) return listener(request, response)
    if (!slash) return response.writeHead(301, { location: `${id}/${query}` }).end()
    const send = (status: number, type: string, text: string): unknown =>
      response.writeHead(status, { 'content-type': `text/${type}; charset=utf-8` }).end(text)
    return pageOf(file).then(
      (page) => send(200, 'html', page),
      () => send(500, 'plain', 'This page could not be drawn. The server has printed the cause.'),
    )
  }
}

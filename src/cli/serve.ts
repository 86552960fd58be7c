/** Serves the built app, on loopback unless told otherwise. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { createServer } from 'node:http'
import { type AddressInfo, isIPv6 } from 'node:net'
import { join } from 'node:path'
import { BadInput } from '../simulation/engine/assert.ts'
import { parseArguments } from './arguments.ts'
import { siteFiles, withCompression } from './site-files.ts'
import { withTextPages } from './text-pages.ts'
import { SERVE_USAGE } from './usage.ts'

const DEFAULT_PORT = 4173

/** `root` is the package's folder. */
export async function serve(argv: readonly string[], root: string): Promise<number> {
  const { values, positionals } = parseArguments(
    argv,
    { host: { type: 'string' }, port: { type: 'string' } },
    SERVE_USAGE,
  )
  const { host = '127.0.0.1', port = String(DEFAULT_PORT) } = values
  if (positionals.length > 0 || host.trim() === '') throw new BadInput(`Usage: ${SERVE_USAGE}`)
  if (!/^\d+$/.test(port) || Number(port) > 65_535)
    throw new BadInput(`--port takes a number from 0 to 65535, not “${port}”.`)
  const site = join(root, 'dist')
  if (!existsSync(join(site, 'index.html')))
    throw new BadInput(`The built app is missing from ${site}. Install the package again.`)
  const listener = withTextPages(join(root, 'dist-cli/text-pages'), siteFiles(site))
  const server = createServer(withCompression(listener))
  await once(server.listen(Number(port), host), 'listening').catch(
    ({ code }: NodeJS.ErrnoException) => {
      throw new BadInput(
        code === 'EADDRINUSE'
          ? `Port ${port} is in use. Choose another with --port.`
          : `Cannot listen on ${host}, port ${port} (${code}). Check --host and --port.`,
      )
    },
  )
  const url = `http://${isIPv6(host) ? `[${host}]` : host}:${(server.address() as AddressInfo).port}/`
  process.stdout.write(`One Machine is running at ${url} (Ctrl+C stops it)\n`)
  return 0
}

// Drives the system's Firefox (WebDriver BiDi) and WebKitGTK (WebDriver). Playwright needs its own patched builds.
import { spawn, spawnSync } from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { WebSocket } from 'ws'

const TIMEOUT_MS = 180_000
const SIZE = { width: 1920, height: 1080 }

/** Repeats `attempt` until it returns something truthy. */
export async function until(what, attempt) {
  let reason = ''
  for (const end = Date.now() + TIMEOUT_MS; Date.now() < end; await sleep(250)) {
    try {
      const result = await attempt()
      if (result) return result
    } catch (error) {
      reason = error.message
    }
  }
  throw new Error(`Timed out waiting for ${what}. ${reason}`)
}

function installed(names, packages) {
  const found = names.find((name) => name && spawnSync('which', [name]).status === 0)
  if (!found) throw new Error(`${names.at(-1)} is missing. On Debian: apt-get install ${packages}`)
  return found
}

/** In its own process group, so that the browser's children end with it. */
function launch(command, args, defer) {
  const child = spawn(command, args, { detached: true, stdio: 'ignore' })
  defer(async () => {
    if (child.exitCode !== null || child.signalCode !== null) return
    process.kill(-child.pid)
    await once(child, 'exit')
  })
}

const keyPress = (value) => [
  { type: 'key', id: 'keyboard', actions: ['keyDown', 'keyUp'].map((type) => ({ type, value })) },
]
const call = (fn, args) =>
  `(async () => JSON.stringify(await (${fn})(...${JSON.stringify(args)}) ?? null))()`

async function firefox(defer) {
  const binary = installed([process.env.FIREFOX_PATH, 'firefox-esr', 'firefox'], 'firefox-esr')
  const profile = mkdtempSync(join(tmpdir(), 'one-machine-firefox-'))
  defer(() => rmSync(profile, { recursive: true, force: true, maxRetries: 5 }))
  launch(
    binary,
    ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port=0', 'about:blank'],
    defer,
  )
  const { ws_port: port } = await until('Firefox', () =>
    JSON.parse(readFileSync(join(profile, 'WebDriverBiDiServer.json'), 'utf8')),
  )
  const socket = new WebSocket(`ws://127.0.0.1:${port}/session`)
  defer(() => socket.terminate())
  await once(socket, 'open')
  const replies = new EventEmitter()
  socket.on('message', (data) => {
    const reply = JSON.parse(data)
    replies.emit(String(reply.id), reply)
  })
  let id = 0
  const send = async (method, params) => {
    socket.send(JSON.stringify({ id: ++id, method, params }))
    const [{ result, message }] = await once(replies, String(id), {
      signal: AbortSignal.timeout(TIMEOUT_MS),
    }).catch(() => {
      throw new Error(`No answer to ${method} ${JSON.stringify(params)}`)
    })
    if (!result || result.exceptionDetails) throw new Error(message ?? result.exceptionDetails.text)
    return result
  }
  const { capabilities } = await send('session.new', { capabilities: {} })
  const { context } = await send('browsingContext.create', { type: 'tab' })
  await send('browsingContext.setViewport', { context, viewport: SIZE })
  return {
    version: capabilities.browserVersion,
    goto: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    press: (key) => send('input.performActions', { context, actions: keyPress(key) }),
    screenshot: async () => (await send('browsingContext.captureScreenshot', { context })).data,
    async evaluate(fn, ...args) {
      const { result } = await send('script.evaluate', {
        expression: call(fn, args),
        target: { context },
        awaitPromise: true,
      })
      return JSON.parse(result.value)
    },
  }
}

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address()
  await once(server.close(), 'close')
  return port
}

async function webkit(defer) {
  const driver = installed(['WebKitWebDriver'], 'webkit2gtk-driver')
  const port = await freePort()
  launch(
    installed(['xvfb-run'], 'xvfb xauth'),
    ['-a', '-s', `-screen 0 ${SIZE.width}x${SIZE.height}x24`, driver, `--port=${port}`],
    defer,
  )
  const request = async (path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, {
      method: body ? 'POST' : 'GET',
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(TIMEOUT_MS),
    })
    const { value } = await response.json()
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`)
    return value
  }
  await until('WebKitWebDriver', () => request('status'))
  const { sessionId, capabilities } = await request('session', {
    capabilities: { alwaysMatch: { timeouts: { script: TIMEOUT_MS } } },
  })
  const send = (path, body) => request(`session/${sessionId}/${path}`, body)
  await send('window/rect', SIZE)
  return {
    version: capabilities.browserVersion,
    goto: (url) => send('url', { url }),
    press: (key) => send('actions', { actions: keyPress(key) }),
    screenshot: () => send('screenshot'),
    evaluate: async (fn, ...args) =>
      JSON.parse(await send('execute/sync', { script: `return ${call(fn, args)}`, args: [] })),
  }
}

/** Each takes a function that registers its clean-up steps. */
export const DRIVERS = { firefox, webkit }

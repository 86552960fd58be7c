// npm run test:package [-- scenario …]: installs the package outside the checkout, from its tarball and from the last
// commit, runs its commands, and plays and reads the scenarios in the site that it serves.
import assert from 'node:assert/strict'
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { findBrowser } from './lib/browser.mjs'
import { BROWSER_FLAGS, SANDBOX } from './lib/browser-flags.mjs'
import { bundle, ensureInstalled, npmCommand, root } from './lib/project.mjs'

assert(ensureInstalled())
const playwright = await import('@playwright/test')
const expect = playwright.expect.configure({ timeout: 60_000 })
const { checksum } = await import(
  pathToFileURL(await bundle('src/sharing/links/encoding.ts', ['src/sharing/links'])).href
)
const { RELEASES, writtenBy } = await import(
  pathToFileURL(await bundle('src/testing/release/corpus.ts', ['src'])).href
)
const scratch = mkdtempSync(join(tmpdir(), 'one-machine-'))
const exec = (cwd, program, args) =>
  execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' })

function install(name, ...source) {
  const folder = join(scratch, name)
  mkdirSync(folder)
  writeFileSync(join(folder, 'package.json'), '{"private":true}')
  exec(folder, ...npmCommand('install', '--no-audit', '--no-fund', '--prefer-offline', ...source))
  // npm's shim is a batch file on Windows, so Node runs the script itself. `npm exec` tests the shim.
  const script = join(folder, 'node_modules/one-machine/dist-cli/one-machine.mjs')
  const bin = (...args) => [process.execPath, [script, ...args]]
  const json = (...args) => {
    const { status, stdout, stderr } = spawnSync(...bin(...args), { cwd: folder, encoding: 'utf8' })
    assert(status === 0 || status === 1, stderr)
    return JSON.parse(stdout)
  }
  return { name, folder, bin, json }
}

function checkCommands({ folder, bin, json }) {
  assert.match(
    exec(folder, ...npmCommand('exec', '--no', '--', 'one-machine', '--help')),
    /^one-machine run /m,
  )
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  assert.equal(exec(folder, ...bin('--version')).trim(), version)
  assert(json('cuts', 'lost-reply', '--json').cuts.length > 0)
  assert(json('lab', 'host-selection').rows.length > 0)
  assert.equal(
    json('sweep', 'message-exchange', '--switch=clients=1,2', '--metric=framesSent').points.length,
    2,
  )
  const [one, two] = [1, 2].map((n) => json('check', 'paxos', '--runs=3000', `--workers=${n}`))
  assert.deepEqual(two, one)
  writeFileSync(join(folder, 'Makefile'), 'app: app.o util.o\n')
  assert.deepEqual(json('run', '--file', 'Makefile').jobs, ['app.o', 'util.o', 'app'])
  const text = join(root, 'src/scenario/examples/lost-reply.txt')
  exec(folder, ...bin('draw', '--file', text, '--out', 'figure.svg'))
  assert.equal(
    readFileSync(join(folder, 'figure.svg'), 'utf8'),
    readFileSync(join(folder, 'node_modules/one-machine/docs/lost-reply.svg'), 'utf8'),
  )
  assert.equal(spawnSync(...bin('--port', 'eighty')).status, 2)
}

/** A link with a fault from each release runs to its end with its own inputs. */
function checkReleasedLinks({ name, json }) {
  for (const release of RELEASES) {
    const { link, state } = writtenBy(release, 'links').find(
      (each) => !each.state.document && each.state.inputs.interventions.length > 0,
    )
    const { scenario, seed, interventions, endReason } = json('run', '--link', link)
    const { inputs } = state
    assert.deepEqual(
      [scenario, seed, interventions.length],
      [inputs.scenario, inputs.seed, inputs.interventions.length],
    )
    assert.match(endReason, /^(quiescent|time)$/)
    console.log(`${name}: a link of ${release} runs`)
  }
}

/** The page, the command and the baseline must agree on the fingerprint. */
async function play(browser, url, { id, revision, title }, json) {
  const { fingerprint } = json('run', id)
  const baseline = readFileSync(join(root, `src/testing/release/baseline/${id}.txt`), 'utf8')
  assert.equal(fingerprint, /^fingerprint: (.*)/m.exec(baseline)[1].trim(), id)
  const page = await browser.newPage({ reducedMotion: 'reduce' })
  const errors = []
  page.on('pageerror', (error) => errors.push(error.message))
  page.on('response', (response) => response.status() >= 400 && errors.push(response.url()))
  const link = `1p.${id}@${revision}`
  await page.goto(`${url}#s=${link}.${checksum(link)}`)
  await expect(page.getByRole('heading', { level: 1, name: title })).toBeVisible()
  const panel = page.locator('[data-lesson-step][data-settled="true"]')
  await expect(panel).toBeVisible()
  await page.keyboard.press('PageDown')
  await expect(panel).toBeVisible()
  // The link names the page, whose run need not be the default one.
  await page.keyboard.press('s')
  const shared = await page.getByLabel('The link', { exact: true }).inputValue()
  await page.keyboard.press('Escape')
  for (const name of ['More', 'Results and events'])
    await page.getByRole('button', { name, exact: true }).click()
  const replayed = json('run', '--link', shared).fingerprint
  await expect(page.getByLabel('Run checksum'), shared).toContainText(replayed)
  await page.keyboard.press('Escape')
  for (let presses = 0; (await panel.getAttribute('data-last')) !== 'true'; presses++) {
    assert(presses < 200, `${id} never reaches its last step`)
    // A hurried PageDown passes only a question that has been answered.
    for (const key of ['1', 'PageDown']) await page.keyboard.press(key)
  }
  assert.deepEqual(errors, [], id)
  await page.close()
}

/** The server draws a page of text only now, with the packages that were installed for it. */
async function read(browser, url, { id, title }) {
  const page = await browser.newPage()
  await page.goto(`${url}lessons/${id}`, { timeout: 0 })
  assert.equal(page.url(), `${url}lessons/${id}/`)
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title)
  await expect(page.locator('figure svg:visible').first()).toBeVisible()
  await page.close()
}

async function checkPage({ name, folder, bin, json }, browser, wanted) {
  const server = spawn(...bin('--port', '0'), { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] })
  try {
    const { value: line } = await createInterface(server.stdout)[Symbol.asyncIterator]().next()
    const [url, port] = /http:\/\/127\.0\.0\.1:(\d+)\//.exec(line)
    assert.equal((await fetch(`${url}..%2fpackage.json`)).status, 404)
    for (const path of ['lessons/', 'lessons/sources/', 'lessons/style.css'])
      assert.equal((await fetch(url + path)).status, 200, path)
    assert.match(String(spawnSync(...bin('--port', port)).stderr), /is in use/)
    const scenarios = json('list').filter(({ id }) => wanted.length === 0 || wanted.includes(id))
    assert(scenarios.length >= Math.max(1, wanted.length), 'unknown scenario')
    for (const scenario of scenarios) {
      await play(browser, url, scenario, json)
      await read(browser, url, scenario)
      console.log(`${name}: ${scenario.id} plays, and has its page of text`)
    }
  } finally {
    server.kill()
  }
}

const browser = await playwright.chromium.launch({
  executablePath: await findBrowser(),
  args: BROWSER_FLAGS,
  chromiumSandbox: SANDBOX,
})
try {
  exec(root, ...npmCommand('pack', '--pack-destination', scratch))
  const commit = exec(root, 'git', ['rev-parse', 'HEAD']).trim()
  for (const [name, source, scenarios] of [
    ['tarball', [join(scratch, readdirSync(scratch)[0])], process.argv.slice(2)],
    ['git', ['--allow-git=root', `git+${pathToFileURL(root)}#${commit}`], ['lost-reply']],
  ]) {
    const installed = install(name, ...source)
    checkCommands(installed)
    checkReleasedLinks(installed)
    await checkPage(installed, browser, scenarios)
  }
} finally {
  await browser.close()
  rmSync(scratch, { recursive: true, force: true })
}

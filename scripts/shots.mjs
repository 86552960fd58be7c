// npm run shots -- <scenario id or link> …: see docs/writing-a-system.md.
import './lib/swallowed-options.mjs'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { chromium } from '@playwright/test'
import { build, preview } from 'vite'
import { findBrowser } from './lib/browser.mjs'
import { BROWSER_FLAGS } from './lib/browser-flags.mjs'
import { shootManual } from './lib/manual-pictures.mjs'
import { bundle, root } from './lib/project.mjs'

const FLAGS = [
  'present',
  'dark',
  'hide-text',
  'timeline',
  'wire',
  'check',
  'no-build',
  'manual',
  'experiments',
  'results',
  'motion',
  'curves',
]

/** @type {(reason: string) => never} */
const refuse = (reason) => {
  console.error(
    `${reason}\nUsage: npm run shots -- [--size WxH] [--seed N] [--random N] ${FLAGS.map((flag) => `[--${flag}]`).join(' ')} <scenario id or link> …`,
  )
  process.exit(2)
}

const { values, positionals: lessons } = parseArgs({
  strict: false,
  options: { size: { type: 'string' }, seed: { type: 'string' }, random: { type: 'string' } },
})
for (const name of Object.keys(values))
  if (!['size', 'seed', 'random', ...FLAGS].includes(name)) refuse(`Unknown option --${name}.`)
const size = String(values.size ?? (values.present ? '1280x720' : '1366x768'))
if (!/^[1-9]\d{2,3}x[1-9]\d{2,3}$/.test(size)) refuse(`"${size}" is not a size such as 960x540.`)
const seed = String(values.seed ?? 1)
if (!/^\d{1,9}$/.test(seed)) refuse(`"${seed}" is not a seed such as 7.`)
if (!/^[1-9]\d?$/.test(String(values.random ?? 1))) refuse('--random needs a count from 1 to 99.')
for (const name of ['seed', 'random', 'results'])
  if (values[name] !== undefined && !values.experiments) refuse(`--${name} needs --experiments.`)
if (values.experiments && (values.timeline || values.wire))
  refuse('--experiments shows the Diagram only.')
for (const name of ['experiments', 'check', 'hide-text'])
  if (values.motion && values[name]) refuse(`--motion cannot be used with --${name}.`)
if (values.curves && (Object.keys(values).length > 1 || lessons.some((each) => each.includes('#'))))
  refuse('--curves takes only the ids of scenarios.')
if (lessons.length === 0 && !values.manual && !values.curves) refuse('Name at least one scenario.')
const systems = join(root, 'src/systems')
for (const id of lessons.filter((lesson) => !lesson.includes('#')))
  if (
    !/^[\w-]+$/.test(id) ||
    !readdirSync(systems).some((system) => existsSync(join(systems, system, 'scenarios', id)))
  )
    refuse(`There is no scenario "${id}".`)

if (values.curves) {
  const sheet = await bundle('src/testing/curve-sheet/sheet.tsx', ['src'], [], {
    sources: /\.(tsx?|json|py)$/,
  })
  const { writeSheet } = await import(pathToFileURL(sheet).href)
  console.log(writeSheet(lessons, join(root, 'shots', 'curves')))
  process.exit(0)
}

// Only the manual's pictures can show the gallery.
if (!values.manual) process.env.ONE_MACHINE_THUMBNAILS ??= 'off'
if (!values['no-build'])
  await build({ root, logLevel: 'error', build: { reportCompressedSize: false } })
const entry = `e2e/lessons/${values.experiments ? 'experiment-shots' : values.motion ? 'motion-shots' : 'shots'}.ts`
const { shoot } = await import(pathToFileURL(await bundle(entry, ['e2e/lessons'])).href)
const server = await preview({ root, configFile: false, preview: { host: '127.0.0.1', port: 0 } })
const executablePath = await findBrowser()
const browser = await chromium.launch({
  ...(executablePath ? { executablePath } : {}),
  args: BROWSER_FLAGS,
})
const [width, height] = size.split('x').map(Number)
const options = {
  baseURL: server.resolvedUrls?.local[0],
  viewport: { width, height },
  colorScheme: values.dark ? 'dark' : 'light',
}
const tab = values.wire ? 'Wire' : values.timeline ? 'Timeline' : undefined
let problems = 0
try {
  if (values.manual) await shootManual(browser, options)
  for (const [i, lesson] of lessons.entries()) {
    console.log(lesson)
    const folder = join(
      root,
      'shots',
      `${lesson.includes('#') ? `link-${i + 1}` : lesson}${values.experiments ? `-experiments-${seed}` : ''}${values.motion ? '-motion' : ''}${tab ? `-${tab.toLowerCase()}` : ''}-${size}${values['hide-text'] ? '-hidden' : ''}`,
    )
    problems += await shoot(
      browser,
      lesson,
      options,
      {
        presenting: Boolean(values.present),
        hidesText: Boolean(values['hide-text']),
        tab,
        seed: Number(seed),
        random: Number(values.random) || undefined,
        onlyResults: Boolean(values.results),
      },
      values.check ? undefined : folder,
    )
  }
} finally {
  await browser.close()
  await server.close()
}
console.log(`Problems: ${problems}`)
process.exitCode = problems > 0 ? 1 : 0

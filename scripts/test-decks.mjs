// npm run test:decks -- [--no-build] [lecture id …]: exports the lectures as PowerPoint decks, and converts them with LibreOffice.
import './lib/swallowed-options.mjs'
import { spawnSync } from 'node:child_process'
import { pathToFileURL } from 'node:url'
import { build } from 'vite'
import { bundle, root } from './lib/project.mjs'

for (const [program, flag] of [
  ['soffice', '--version'],
  ['pdftotext', '-v'],
]) {
  if (!spawnSync(program, [flag]).error) continue
  console.error(
    `${program} is missing. On Debian: apt-get install libreoffice-impress poppler-utils fonts-liberation`,
  )
  process.exit(2)
}

const words = process.argv.slice(2)
const { checkDecks, LECTURE_IDS } = await import(
  pathToFileURL(await bundle('e2e/decks/converted.ts', ['e2e/decks', 'bench', 'src'])).href
)
const ids = words.filter((word) => word !== '--no-build')
const unknown = ids.find((id) => !LECTURE_IDS.includes(id))
if (unknown !== undefined) {
  console.error(
    `Unknown argument "${unknown}".\nUsage: npm run test:decks -- [--no-build] [${LECTURE_IDS.join('] [')}]`,
  )
  process.exit(2)
}
process.env.ONE_MACHINE_THUMBNAILS ??= 'off'
if (!words.includes('--no-build'))
  await build({ root, logLevel: 'error', build: { reportCompressedSize: false } })
process.exitCode = (await checkDecks(ids.length > 0 ? ids : LECTURE_IDS)) === 0 ? 0 : 1

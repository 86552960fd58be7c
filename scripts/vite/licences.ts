/** Writes licences.txt, because the licences of the bundled packages require that their notices accompany the code. */
import { appendFileSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin } from 'vite'

const FILE = 'licences.txt'

/** Vite does not see these packages, because JSZip comes as a bundle, and Workbox writes sw.js. */
const IN_JSZIP = ['immediate', 'lie', 'pako', 'setimmediate']
const IN_SERVICE_WORKER = ['core', 'precaching', 'routing', 'strategies'].map(
  (name) => `workbox-${name}`,
)

function noticeOf(name: string): string {
  const folder = join('node_modules', name)
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8').trim()
  const { version, license } = JSON.parse(read('package.json'))
  const file = readdirSync(folder).find((each) => /^licen[cs]e/i.test(each))
  if (!file) throw new Error(`The package ${name} has no licence file for ${FILE}.`)
  return `\n## ${name} - ${version} (${license})\n\n${read(file)}\n`
}

export const licences: Plugin = {
  name: 'one-machine:licences',
  config: () => ({ build: { license: { fileName: FILE } } }),
  writeBundle({ dir = '' }) {
    appendFileSync(join(dir, FILE), [...IN_JSZIP, ...IN_SERVICE_WORKER].map(noticeOf).join(''))
  },
}

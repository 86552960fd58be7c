// Lists in the pages for readers that tests compute from the code. Each stands between `<!-- its name -->` and
// `<!-- end -->`; UPDATE_GOLDEN=1 writes it anew.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './project.mjs'

/** @param {string} page relative to the root */
export const read = (page) => readFileSync(join(root, page), 'utf8')

/**
 * @param {string} page
 * @param {string} name
 * @returns {string} what stands there now
 */
function listIn(page, name) {
  const found = new RegExp(`<!-- ${name} -->\n([\\s\\S]*?)<!-- end -->`).exec(read(page))
  if (!found) throw new Error(`${page} has no place for ${name}.`)
  return /** @type {string} */ (found[1])
}

/** @type {(page: string, name: string, text: string) => void} */
export function write(page, name, text) {
  const now = listIn(page, name)
  const mark = `<!-- ${name} -->\n`
  if (now !== text)
    writeFileSync(
      join(root, page),
      read(page).replace(mark + now, () => mark + text),
    )
}

/**
 * What a test holds against `text`, after it has been written where that is asked for.
 * @param {string} page
 * @param {string} name
 * @param {string} text
 * @returns {string}
 */
export function updateGeneratedList(page, name, text) {
  if (process.env.UPDATE_GOLDEN === '1') write(page, name, text)
  return listIn(page, name)
}

/** @param {string} text */
export const cell = (text) => text.replaceAll('|', '\\|').replaceAll('\n', ' ')

/**
 * @param {readonly string[]} head
 * @param {readonly (readonly string[])[]} rows
 */
export function tableOf(head, rows) {
  /** @param {readonly string[]} cells */
  const line = (cells) => `| ${cells.join(' | ')} |\n`
  return `${line(head)}|${head.map(() => '---|').join('')}\n${rows.map(line).join('')}`
}

// A journal lists the stages and tests that have passed, so that `--failed` can leave them out.
// Each is appended as it passes, because a run can be interrupted at any moment.
import { createHash } from 'node:crypto'
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'

/**
 * A file name for a command, which may have any number of arguments.
 * @param {unknown[]} words
 */
export const journalName = (words) =>
  createHash('sha256').update(JSON.stringify(words)).digest('hex').slice(0, 16)

export class Journal {
  /** @param {string | undefined} file A tool that scripts/test.mjs did not start keeps no journal. */
  constructor(file = process.env.ONE_MACHINE_JOURNAL) {
    this.file = file
    const text = file && existsSync(file) ? readFileSync(file, 'utf8') : ''
    /** @type {Set<string>} */
    this.passed = new Set(text.split('\n').slice(0, -1))
  }

  /** @param {string} name */
  has(name) {
    return this.passed.has(name)
  }

  /** @param {string} name */
  add(name) {
    this.passed.add(name)
    if (this.file) appendFileSync(this.file, `${name}\n`)
  }

  /** @param {string[]} names */
  remove(names) {
    for (const name of names) this.passed.delete(name)
    if (this.file) writeFileSync(this.file, [...this.passed].map((name) => `${name}\n`).join(''))
  }
}

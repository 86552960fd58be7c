// @slow
// A name that an `upgrade` folder converts must not appear in any other source. The few old forms that it cannot convert, such as
// a label's `alias`, are not listed here. docs/recipes.md names them under “Change a stored form”.
import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const MIGRATED = [
  // Keys of links
  /['"]details['"]/,
  /pace === ['"]real['"]|raw\.(pace|wire)\b/,
  /\btopic:\$\{/,
  // Fields of scenarios
  /\bdefect\b/,
  /view\??\.wire\b|\bwire: (true|optional)/,
  /['"]wave['"]|\bwave: (\d|optional)|document\.wave\b/,
  /['"]premise['"],|\bpremise: (\[|optional)/,
  /['"]logs['"], ['"]use|\blogs: (true|optional)|step\.(lanes|logs)\b/,
  // Storage
  /['"]own-lecture['"]/,
  // Labels
  /\bINQUIRE\b|reads 1 bytes|↳ children|alias: '(PAGE OUT|SET|TAKEN)'|['`]copy of (…|\$\{rangeName)/,
  // The library's former places, and its retired exercises
  /\b(formerlyAt|formerNeeds|formerSessionParameters)(: (?!optional\()| \}\))/,
  /successor: ['"]repair-/,
]

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .map((name) => name.replaceAll('\\', '/'))
  .filter((name) => /\.tsx?$/.test(name) && !/\.test\.|^testing\//.test(name))
  .map((name) => ({ name, text: readFileSync(`src/${name}`, 'utf8') }))

test.each(MIGRATED)('only the upgrade folders have %s', (pattern) => {
  const names = sources.filter(({ text }) => pattern.test(text)).map(({ name }) => name)
  expect(names.filter((name) => !name.includes('/upgrade/'))).toEqual([])
  // A pattern that matches nothing would guard nothing.
  expect(names).not.toEqual([])
})

/** What a slip in the text itself is called, and where it is. */
import { expect, test } from 'vitest'
import { HOST_LIMITS, loadDocument } from './load.ts'

function refusal(text: string): string {
  const load = loadDocument(text, { hosts: HOST_LIMITS.file })
  return load.ok ? 'it loads' : load.sentence
}

test.each<[string, string]>([
  ['{\n  "format": 1,\n  "id" "x"\n}', 'line 3, column 8: expected a colon'],
  ['{\n  "format": 1,\n}', 'line 3, column 1: remove the trailing comma before this }'],
  ['[1, ]', 'line 1, column 5: remove the trailing comma before this ]'],
  ['{"a": 1, b: 2}', 'line 1, column 10: expected a name in double quotes'],
  ['{"a": 1, // one', 'line 1, column 10: JSON has no comments'],
  ['{“a”: 1}', 'line 1, column 2: quotes must be straight and double, as in "name"'],
  ["{'a': 1}", 'line 1, column 2: quotes must be straight and double, as in "name"'],
  ['{"a": 1,', 'line 1, column 9: the text ends too early'],
  ['{"a": "cu', 'line 1, column 10: the text ends too early'],
  ['{"a": 1', 'line 1, column 8: the text ends too early'],
  ['{"a": nope}', 'line 1, column 7: "n" cannot begin a value'],
  ['{"a": 1, "a": 2}', 'line 1, column 10: "a" is given twice'],
  ['{} {}', 'line 1, column 4: unexpected text after the end of the document'],
  ['["a\nb"]', /^line 1, column 2: this string has no closing quote/.source],
  ['', 'line 1, column 1: the text ends too early'],
])('%j', (text, sentence) => {
  if (sentence.startsWith('^')) expect(refusal(text)).toMatch(new RegExp(sentence))
  else expect(refusal(text)).toBe(sentence)
})

test.each([
  ['latin1', 'line 2, column 4'],
  ['utf16le', 'line 1, column 1'],
] as const)('in %s is refused where that shows, and not read as other letters', (encoding, at) => {
  const bytes = Buffer.from('\ufeff{\n"Zoé"}'.slice(encoding === 'latin1' ? 1 : 0), encoding)
  const sentence = `${at}: this is not UTF-8 text; save the file as UTF-8`
  expect(refusal(bytes.toString('utf8'))).toBe(sentence)
})

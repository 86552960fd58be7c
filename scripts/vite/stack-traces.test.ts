// The tests run from a bundle, and a failure must still name its source line.
import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { libraryDocument } from '../../src/scenario/registry/catalogue.ts'
import { trial } from '../../src/testing/runs/trial.ts'

/** The text of the source line behind a frame of a stack trace. */
function sourceLineOf(frame) {
  const [, place, line, column] = /([^ (]+\.mjs):(\d+):(\d+)/.exec(frame)
  const chunk = new URL(place, 'file://')
  const map = new SourceMap(JSON.parse(readFileSync(`${fileURLToPath(chunk)}.map`, 'utf8')))
  const { originalSource, originalLine } = map.findEntry(line - 1, column - 1)
  return readFileSync(new URL(originalSource, chunk), 'utf8').split('\n')[originalLine]
}

// Only Vitest's own loader sets this, and it uses no bundle.
test.skipIf(import.meta.env.SSR)(
  'a stack trace leads to the lines of the product and of the test',
  () => {
    let frames = []
    try {
      trial(libraryDocument('lost-reply'), { parameters: { unknown: 1 } })
    } catch ({ stack }) {
      frames = stack.split('\n').filter((frame) => frame.includes('.mjs:'))
    }
    expect(sourceLineOf(frames[0])).toContain('throw new')
    expect(sourceLineOf(frames.at(-1))).toContain('{ unknown: 1 }')
  },
)

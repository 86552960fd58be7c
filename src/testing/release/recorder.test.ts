// @slow
// The recorder runs once for each release, which is too late to learn that it needs a module that only the page has.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { bundleRecorder } from '../../../scripts/lib/recorder.mjs'

test('the recorder of a release can be bundled', async () => {
  expect(readFileSync(await bundleRecorder(), 'utf8')).toContain('function recordLectures')
}, 60_000)

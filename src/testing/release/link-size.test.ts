// @slow
// Lessons grow, but a teacher who could share a copy of one as a link still can.
import { expect, test } from 'vitest'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import { library } from '../../scenario/registry/catalogue.ts'
import { LINK_CHARS_MAX } from '../../sharing/links/link.ts'
import { writtenBy } from './corpus.ts'
import { linkTo } from './record/links.ts'

/** 1.6.0, and its limit. */
const RELEASE = { commit: 'f8b5e868', charsMax: 18 * 1024 }

const lengthOf = (document) => linkTo(defaultInputs(document), { document }).length

const fitted = ({ id }) =>
  writtenBy(RELEASE.commit, 'scenarios').some(
    ({ name, document }) => name === id && lengthOf(document) <= RELEASE.charsMax,
  )

test.for(library.filter(fitted))('a copy of $id still fits a link', (lesson) => {
  expect(lengthOf(lesson)).toBeLessThanOrEqual(LINK_CHARS_MAX)
})

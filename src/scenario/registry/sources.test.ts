import { expect, test } from 'vitest'
import { linkOfClaim } from '../../../scripts/vite/source-index.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { trial } from '../../testing/runs/trial.ts'
import { activeSteps } from '../document/story/active-steps.ts'
import { namedInputs } from '../document/story/pictures.ts'
import { entries, libraryDocument, sources } from './catalogue.ts'

const sections = sources.flatMap((source) => source.sections)
const claims = sections.flatMap((section) => section.claims)

function metricsOf(id, run, parameters = {}) {
  const inputs = namedInputs(libraryDocument(id), run)
  return trial(libraryDocument(id), {
    ...inputs,
    parameters: { ...inputs.parameters, ...parameters },
  }).summary.metrics
}

test('every claim has a place of its own in a section, and no section is empty', () => {
  expect(claims).toHaveLength(entries.flatMap((entry) => entry.claims ?? []).length)
  expect(new Set(claims.map(({ section, position }) => section + position)).size).toBe(
    claims.length,
  )
  expect(sections.filter((section) => section.claims.length === 0)).toEqual([])
})

test('every claim names a step that its lesson shows, and only a parameter that it has', () => {
  for (const { lesson, step, parameter } of claims) {
    const document = libraryDocument(lesson)
    expect(
      activeSteps(document).map(({ id }) => id),
      lesson,
    ).toContain(step)
    if (parameter)
      expect(
        document.switches.map(({ key }) => key),
        lesson,
      ).toContain(parameter)
  }
})

test('no link of the index opens a question without its answer', () => {
  const asking = claims.filter(
    ({ lesson, step }) => libraryDocument(lesson).story.find(({ id }) => id === step).ask,
  )
  expect(asking.length).toBeGreaterThan(3)
  for (const claim of asking) {
    const { page } = decodeLink(linkOfClaim(claim, libraryDocument(claim.lesson))).state
    expect(page, claim.text).toMatchObject({ step: claim.step, isAnswer: true })
  }
})

test('the runs bear out each disagreement', () => {
  const disagreeing = claims.filter(({ disagreement }) => disagreement).map(({ lesson }) => lesson)
  expect(disagreeing).toEqual(['parallel-make', 'computer-room'])

  const build = metricsOf('parallel-make', 'many')
  expect(build.makespanSeconds / build.criticalPathSeconds).toBeGreaterThan(4 / 3)

  const [near, building, far, farther] = [1, 1000, 100_000, 200_000].map(
    (distanceMetres) => metricsOf('computer-room', 'flag', { distanceMetres }).rpcMs,
  )
  expect(building / near).toBeLessThan(1.01)
  expect(far / near).toBeLessThan(2)
  expect(farther / near).toBeGreaterThan(2)
})

test('the runs bear out the claims about quantities', () => {
  const diskRatio = (clients) =>
    metricsOf('remote-disk-beats-local', 'ahead', { clients }).remoteToLocalRatio
  expect([diskRatio(1) < 1, diskRatio(10) > 1]).toEqual([true, true])

  const call = metricsOf('where-the-millisecond-goes', 'ethernet')
  expect(call.hardwareMs).toBeLessThan(call.nullRpcMs / 2)
  expect(call.nullRpcMs).toBeCloseTo(1.4, 1)
  expect(call.messagesPerSecond / 1000).toBeCloseTo(1.4, 1)

  const [hosted, bare] = ['hosted', 'micro'].map(
    (run) => metricsOf('hosted-or-bare', run).invocationMs,
  )
  expect(Math.round(Math.log10(hosted / bare))).toBe(1)
})

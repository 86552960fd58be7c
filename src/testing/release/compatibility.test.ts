// @slow
// What a release accepted keeps working. Additions and new wording are allowed. The baseline has the results.
import { expect, test } from 'vitest'
import { valuesOf } from '../../scenario/document/parameters.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { PROGRAMS } from '../../scenario/registry/programs.ts'
import { withoutDefects } from '../../scenario/upgrade/defect-argument.ts'
import { decodeLink } from '../../sharing/links/link.ts'
import { readLink } from '../../ui/store/links/link.ts'
import { command } from '../runs/command.ts'
import { corpus, findMissing, isDraftOfSteps, RELEASES, writtenBy } from './corpus.ts'
import { keptFields } from './kept-fields.ts'
import { argumentNames, idsOf, nameGroups } from './names.ts'
import { idOfFile, openFile } from './sections.ts'

const files = corpus('scenarios').map((file) => ({ name: idOfFile(file), ...file }))
const scenarios = files.filter(({ name, document }) => name === document?.id)
const copies = RELEASES.flatMap((release) => writtenBy(release, 'scenarios'))
const latestCopy = (id) =>
  copies.findLast(({ name, document }) => document?.id === id && (name ?? id) === id)?.document

test.for(scenarios.map((each) => [each.name, each.release, each]))(
  '%s keeps the parameters, defaults, metrics, plots and challenges of %s',
  ([id, , { document }]) => {
    const current = libraryDocument(id)
    // The first two releases disagree on one default, of `ordering` in ordered-multicast. The later one holds.
    const latest = latestCopy(id)
    const defaults = { ...valuesOf(document, {}), ...valuesOf(latest, {}) }
    expect(valuesOf(current, {})).toMatchObject(defaults)
    for (const { key, values, min, max, step } of document.switches)
      for (const value of values?.map((each) => each.value) ?? [
        min,
        Math.min(min + step, max),
        max,
      ])
        expect(valuesOf(current, { [key]: value })[key]).toBe(
          valuesOf(document, { [key]: value })[key],
        )
    const names = ({ metrics, sweeps, challenges }) => [
      ...metrics.map(({ name }) => name),
      ...idsOf(sweeps),
      ...idsOf(challenges),
    ]
    expect(findMissing(names(document), names(current))).toEqual([])
  },
)

test.for(files.filter((each) => each.fingerprint).map((each) => [each.name, each.release, each]))(
  '%s, saved as a file by %s, opens whole',
  ([, , file]) => expect(openFile(file)).toMatchObject(keptFields(file.loaded ?? file.document)),
)

test.for(corpus('links').map((each, i) => [i, each.state.inputs.scenario, each]))(
  'link %i to %s opens whole',
  async ([, , { link, state }]) => {
    const document = state.document && { document: keptFields(state.document) }
    expect(decodeLink(link)).toMatchObject({ ok: true, state: { ...state, ...document } })
    const { opening, sentence } = await readLink(link, libraryDocument)
    expect(sentence).toBeUndefined()
    const { inputs: runInputs, cursor, challenge = null, lecture = null, annotation = null } = state
    // opening.test.ts follows a draft of steps, which opens as its lesson.
    if (isDraftOfSteps(state)) return
    const inputs = { ...runInputs, revision: opening.document.revision }
    expect(opening).toMatchObject({ challenge, lecture, annotation })
    // opening.test.ts shows that only a link that was made on a page opens one.
    if (!opening.page) expect(opening).toMatchObject({ inputs, cursor })
    for (const lesson of lecture?.lessons ?? [])
      expect((await readLink(lesson.link.join(''), libraryDocument)).sentence).toBeUndefined()
  },
)

/** The argument that stands for a released `name=word` today. */
function upgradedArgument(program, name, word = 'none') {
  const processes = [{ program, args: { [name]: word } }]
  return Object.entries(withoutDefects({ processes, switches: [] }).processes[0].args)[0]
}

function upgradedName(program, released) {
  const [name, word] = released.split(/=(.*)/)
  const upgraded = upgradedArgument(program, name, word)
  return word === undefined ? upgraded[0] : upgraded.join('=')
}

test('programs, arguments, checks, metrics, faults and records keep their names and defaults', () => {
  const current = nameGroups()
  for (const { group, program, names, defaults = {} } of corpus('names')) {
    const args = program ? PROGRAMS.get(program).args : {}
    const wanted = program ? names.map((name) => upgradedName(program, name)) : names
    expect(findMissing(wanted, current[group] ?? argumentNames(args)), group ?? program).toEqual([])
    for (const released of Object.entries(defaults)) {
      const [name, value] = upgradedArgument(program, ...released)
      expect(args[name].default, `${program} ${name}`).toEqual(value)
    }
  }
})

const commands = new Map(corpus('commands').map(({ argv }) => [argv.join(' '), argv]))

test.each([...commands])('sim %s', async (line, argv) => {
  const result = await command(...argv)
  for (const { status } of corpus('commands').filter((each) => each.argv.join(' ') === line)) {
    expect(result.status, result.err).toBe(status)
    expect(result.out === '').toBe(status === 2)
  }
})

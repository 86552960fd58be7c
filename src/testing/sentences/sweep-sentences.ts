/** `npm run sentences`: prints each kind of reason and fate, under the first lesson that has it. */
import type { LessonModel } from '../../analysis/lesson/model.ts'
import { pick } from '../../many-runs/search/random/sampling.ts'
import { defaultInputs } from '../../scenario/document/default-inputs.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { namedInputs } from '../../scenario/document/story/pictures.ts'
import { library, libraryDocument } from '../../scenario/registry/catalogue.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { EntityType } from '../../simulation/trace/entities.ts'
import type { Intervention, RunInputs } from '../../simulation/trace/run-inputs.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { trial } from '../runs/trial.ts'
import { examplesByKind, sentencesOf } from './kinds.ts'

const SEED = 1
const ACTIONS = ['crash', 'reboot', 'isolate', 'lose', 'crash', 'reboot'] as const

/** Each fault strikes a message that the lesson draws, or a machine at a drawn event. */
function drawFaults({ trace, unfolded, setup }: LessonModel, random: RandomStream): Intervention[] {
  const frames = unfolded.all.filter(
    ({ type, entity }) => type === 'message' && trace.typeOf(entity) === EntityType.frame,
  )
  return ACTIONS.flatMap((action) => {
    const item = pick(random, action === 'lose' ? frames : unfolded.all)
    if (!item || (action === 'isolate' && setup.hosts.length === 1)) return []
    const target = action === 'lose' ? trace.nameOf(item.entity) : pick(random, setup.hosts).name
    return { time: Math.max(0, trace.time(item.at) - 1), action, target }
  })
}

async function sentencesIn(document: ScenarioDocument): Promise<string[]> {
  const modelOf = (inputs: RunInputs): Promise<LessonModel> =>
    loadLessonModel({ ...trial(document, inputs), inputs })
  const defaults = defaultInputs(document)
  const main = await modelOf(defaults)
  const faults = drawFaults(main, new RandomStream(SEED, document.id))
  const sentences = [sentencesOf(main)]
  for (const inputs of [
    ...(document.runs ?? []).map(({ id }) => namedInputs(document, id)),
    ...faults.map((fault) => ({ ...defaults, interventions: [fault] })),
  ])
    sentences.push(sentencesOf(await modelOf(inputs)))
  return sentences.flat()
}

/** Returns the exit status. */
export async function main(args: string[]): Promise<number> {
  const unknown = args.find((id) => !libraryDocument(id))
  if (unknown !== undefined)
    throw new Error(`There is no scenario “${unknown}”.\nUsage: npm run sentences -- [id…]`)
  const printed = new Set<string>()
  for (const id of args.length > 0 ? args : library.map((each) => each.id)) {
    console.log(`\n${id}`)
    for (const [kind, examples] of examplesByKind(await sentencesIn(libraryDocument(id)))) {
      if (!printed.has(kind)) console.log(`- ${examples.join('\n  ')}`)
      printed.add(kind)
    }
  }
  console.log(`\n${printed.size} kinds of sentence.`)
  return 0
}

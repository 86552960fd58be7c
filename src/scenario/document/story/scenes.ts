/** The runs of a lesson's scenes. */
import type { RunInputs } from '../../../simulation/trace/run-inputs.ts'
import { defaultInputs } from '../default-inputs.ts'
import type { ScenarioDocument, Suggestion } from '../document.ts'
import { runKey } from './pictures.ts'

export type Scene = Extract<Suggestion, { readonly scene: unknown }>

export const scenesOf = ({ suggestions = [], story }: ScenarioDocument): Scene[] =>
  [...suggestions, ...story.flatMap((step) => step.suggestions ?? [])].filter(
    (each) => 'scene' in each,
  )

export const sceneInputs = (document: ScenarioDocument, { scene }: Scene): RunInputs => ({
  ...defaultInputs(document),
  parameters: document.sessionParameters ?? {},
  interventions: scene,
})

/** The scene whose run this is. Its author's words are true of no other. */
export const sceneOfRun = (document: ScenarioDocument, inputs: RunInputs): Scene | undefined =>
  scenesOf(document).find(
    (each) =>
      each.scene.length === inputs.interventions.length &&
      [document.sessionParameters ?? {}, ...(document.formerSessionParameters ?? [])].some(
        (parameters) =>
          runKey(document, { ...sceneInputs(document, each), parameters }) ===
          runKey(document, inputs),
      ),
  )

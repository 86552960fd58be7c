/** The code that draws a scenario's figure is loaded with the first scenario, so that no lesson waits for it. */
import type { PictureRun } from '../../drawing/picture/moment.ts'
import type { AppState } from '../app-state.ts'

interface ScenarioFigures {
  /** Gives the runs on screen their plans and headings. */
  runsOf(state: AppState, runs: PictureRun[]): PictureRun[]
  /** The actions before this instant belong to the setup. */
  setupEndNs(state: AppState, isCompared?: boolean): number
}

let loaded: ScenarioFigures | undefined

export const scenarioFigures = (): ScenarioFigures | undefined => loaded

export function setScenarioFigures(figures: ScenarioFigures): void {
  loaded = figures
}

/** Undefined if they are loaded. */
export const loadScenarioFigures = (): Promise<unknown> | undefined =>
  loaded ? undefined : import('./planned-runs.ts')

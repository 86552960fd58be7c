/** What a description needs to know about a run in which the user asks for the operations. */
import { isByHand } from '../../simulation/trace/calls.ts'
import type { LessonRun } from './description.ts'

export const isRunByHand = ({ setup }: LessonRun): boolean => isByHand(setup.parameters ?? {})

/** Short forms for the runs of the practice questions. */
import { call, fault } from '../../../../scenario/document/authoring/shorthand.ts'
import type { Intervention } from '../../../../simulation/trace/run-inputs.ts'
import { byHand } from '../../../coordination/scenarios/practice-parts.ts'

export const stands = (ms: number, server: string): Intervention =>
  fault(ms, 'fire', `${server}/timeout`)
export const writes = (ms: number, server: string, x: number): Intervention =>
  call(ms, server, `write ${x}`)
export const crashes = (ms: number, server: string): Intervention => fault(ms, 'crash', server)
export const heals = (ms: number): Intervention => fault(ms, 'heal', 'cable')

/** Every run begins alike: S1 wins term 1, and has committed x=1 at index 1 by 75 ms. */
const cluster =
  (servers: string) =>
  (...rest: Intervention[]) =>
    byHand({ servers, network: 'slow' })(stands(1, 'S1'), writes(50, 'S1', 1), ...rest)
export const ofThree = cluster('3')
export const ofFive = cluster('5')

import { codesOf, type Protocol } from '../../../simulation/kernel/api.ts'

export const protocol = {
  callProcedure: [2050, 'call'],
  bindInterface: [2051, 'bind'],
  takeOver: [2052, 'take over'],
  staleExporter: [2053, 'stale binding'],
  wrongInterface: [2054, 'wrong interface'],
} as const satisfies Protocol
export const Code = codesOf(protocol)

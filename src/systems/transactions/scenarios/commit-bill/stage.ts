import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const SITE = {
  shape: 'server',
  width: 134,
  side: 'right',
  inside: [{ state: 'Log', as: 'list', room: 4 }],
  outside: [
    { state: 'status', width: 120 },
    { state: 'Locks', as: 'lock', width: 120 },
  ],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.46,
  machines: [
    { ...SITE, names: ['C'], label: 'Coordinator' },
    { ...SITE, names: ['P*'], label: 'Participants' },
  ],
}

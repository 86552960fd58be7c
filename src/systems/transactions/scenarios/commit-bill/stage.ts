import type { StagePlan } from '../../../../trace/stage-plan.ts'

const SITE = {
  shape: 'server',
  width: 134,
  side: 'right',
  inside: [{ state: 'Log', as: 'list', room: 4 }],
  outside: [
    { state: 'status', width: 120 },
    { state: 'Locks', as: 'lock', width: 120 },
    { state: 'Sent', as: 'cells', label: 'sent', large: true, width: 104 },
    { state: 'Forced', as: 'cells', label: 'forced', large: true, width: 104 },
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

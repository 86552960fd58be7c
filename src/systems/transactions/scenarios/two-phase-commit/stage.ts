import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const SITE = {
  shape: 'server',
  width: 164,
  inside: [{ state: 'Log', as: 'list', room: 2 }],
} as const
const STATUS = { state: 'status', large: true }

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.48,
  machines: [
    {
      ...SITE,
      names: ['C', 'D'],
      label: 'Coordinator',
      outside: [{ state: 'Votes', as: 'cells', room: 3 }, STATUS],
    },
    {
      ...SITE,
      names: ['P*'],
      label: 'Participants',
      outside: [{ state: 'Lock x', as: 'lock', label: 'x' }, STATUS],
    },
  ],
}

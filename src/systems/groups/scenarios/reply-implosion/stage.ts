import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const MEMBER = { shape: 'processor', width: 86, inside: [{ state: 'status', width: 84 }] } as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.52,
  machines: [
    {
      names: ['A'],
      shape: 'workstation',
      width: 136,
      inside: [{ state: 'Buffer contents', as: 'list', room: 2, label: 'receive buffers' }],
      outside: [{ state: 'Dropped', label: 'dropped:', large: true }],
    },
    { ...MEMBER, names: ['M1', 'M2', 'M3', 'M4', 'M5', 'M6', 'M7'] },
    { ...MEMBER, names: ['*'], tier: 1 },
  ],
}

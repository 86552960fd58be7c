import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const MEMORY = [1, 2, 3].map((row) => ({ state: `Memory ${row}`, as: 'cells', room: 12 }) as const)

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.44,
  machines: [
    {
      names: ['C'],
      shape: 'workstation',
      width: 130,
      colour: 'role',
      inside: [{ state: 'role' }, { state: 'Last reply', label: 'count', large: true }],
    },
    {
      names: ['Old', 'New'],
      shape: 'workstation',
      width: 320,
      colour: 'role',
      inside: [
        { state: 'status' },
        { state: 'Team', as: 'cells', room: 2 },
        ...MEMORY,
        { state: 'Amount' },
      ],
    },
  ],
}

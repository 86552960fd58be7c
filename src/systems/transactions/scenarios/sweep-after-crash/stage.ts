import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const STATUS = { state: 'status' }
const RESOURCES = { state: 'Resources', as: 'list' } as const
const NODE = { shape: 'processor', width: 184 } as const
const REPLICAS = ['R1', 'R2', 'R3', 'R4', 'R5', 'R6']

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.55,
  links: [['W', 'A'], ['W', 'B'], ...REPLICAS.map((name, i) => [REPLICAS[i - 1] ?? 'B', name])],
  machines: [
    { names: ['W'], shape: 'workstation', width: 172, at: [[0, 1]], inside: [STATUS] },
    {
      ...NODE,
      names: ['A', 'B'],
      at: [
        [1, 0],
        [1, 2],
      ],
      inside: [STATUS, { ...RESOURCES, room: 2 }],
    },
    {
      ...NODE,
      names: REPLICAS,
      at: [
        [2, 2],
        [2, 0],
        [3, 0],
        [3, 2],
        [4, 2],
        [4, 0],
      ],
      inside: [STATUS, RESOURCES],
    },
  ],
}

import type { StagePlan, Thing } from '../../../../simulation/trace/stage-plan.ts'

const SERVERS = [1, 2, 3, 4]

const queueOf = (state: string): Thing[] => [{ state, as: 'queue', room: 18, width: 205 }]

export const stage: StagePlan = {
  layout: 'graph',
  share: 0.54,
  links: SERVERS.flatMap((n) => [
    ['W1', `F${n}`],
    [`F${n}`, 'W1'],
    [`F${n}`, `F${n} disk`],
    [`F${n} disk`, `F${n}`],
  ]),
  machines: [
    {
      names: ['W*'],
      shape: 'workstation',
      at: [[0, 0.332]],
      crowd: [256, 230],
      side: 'below',
      outside: [
        { state: 'Population' },
        { state: 'Mean response', label: 'Mean response', large: true },
      ],
    },
    {
      names: ['F*'],
      shape: 'processor',
      at: SERVERS.map((n) => [1, 2 * n - 2]),
      width: 124,
      colour: 'Processor load',
      inside: [{ state: 'Processor speed' }, { state: 'Processor load' }],
      side: 'left',
      outside: queueOf('Processor queue'),
    },
    {
      names: ['F*'],
      part: 'disk',
      shape: 'server',
      at: SERVERS.map((n) => [0.49, 2 * n - 1]),
      width: 124,
      colour: 'Disk load',
      inside: [{ state: 'Disk load' }],
      side: 'right',
      outside: queueOf('Disk queue'),
    },
  ],
}

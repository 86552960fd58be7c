import type { StagePlan } from '../../../../simulation/trace/stage-plan.ts'

const PARTS = { as: 'cells', room: 3, large: true } as const
const STATUS = { state: 'status' }
const READER = {
  shape: 'workstation',
  width: 196,
  inside: [
    STATUS,
    { ...PARTS, state: 'Parts read' },
    { state: 'Cache', as: 'cells', room: 2, label: 'cache' },
  ],
} as const

export const stage: StagePlan = {
  layout: 'cable',
  share: 0.52,
  machines: [
    {
      names: ['F*'],
      label: 'File service',
      shape: 'server',
      width: 210,
      // The cylinder is the disk, so it holds only what survives a crash.
      inside: [
        { state: 'Name', label: 'name', large: true },
        { state: 'On disk', label: 'files on disk:' },
      ],
      outside: [
        { ...PARTS, state: 'Parts of v2', label: 'v2' },
        { ...PARTS, state: 'Parts of v1', label: 'v1' },
        { state: 'Only in RAM', label: 'only in RAM:' },
      ],
    },
    {
      names: ['W'],
      label: 'Writer',
      shape: 'workstation',
      width: 124,
      inside: [{ ...STATUS, room: 2 }],
    },
    { ...READER, names: ['R1'], label: 'Reader' },
    { ...READER, names: ['R*'], background: true },
  ],
}

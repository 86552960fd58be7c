import type { ByHand } from '../../../../scenario/document/schema/sandbox-schema.ts'

export const byHand: ByHand = {
  unused: ['share', 'destroyAtMs', 'suspendAtMs', 'lossPercent', 'ends'],
  values: { restart: 'on', workers: 4 },
  buttons: [
    { label: 'Create the job', calls: ['O:create 3'] },
    { label: 'Suspend it for a second', calls: ['O:suspend 1000'] },
    { label: 'Destroy it', calls: ['O:destroy'] },
  ],
  reasons: [
    'lists the workers',
    'gives its orphan',
    'still sends RESUME',
    'considers * done',
    'leaves the job suspended',
  ],
  questions: [
    {
      question: 'What becomes of a worker whose machine is cut off when the job is destroyed?',
      answer:
        'It lives on as an orphan. DESTROY never reaches its machine, and O does not notice, because it waits only for the first ACK.',
      steps: ['O:create 3', 'isolate:W3; O:destroy'],
      shows: ['misses W3', '↳*waits only for the first ACK', '✕*no process outlives its job'],
    },
    {
      question: 'Who resumes the job if O crashes while the job is suspended?',
      answer:
        'Nobody does, so the workers stay suspended. Their group outlives O, however, so a new operator can suspend and resume the whole job again.',
      steps: ['O:create 3', 'O:suspend 1000', { afterMs: 500, do: 'crash:O' }],
      shows: ['↳ O leaves the job suspended', '[Restart O]'],
    },
  ],
  deadEnds: [
    {
      when: 'begins orphaned',
      until: '{machine} ends orphaned',
      afterRepair: true,
      says: 'The orphan on {machine} lives on, because nobody repeats DESTROY.',
      remedy: { label: 'Destroy the group again', do: 'O:destroy' },
    },
    {
      when: 'leaves the job suspended',
      until: 'O restarts',
      says: 'The workers stay suspended until an operator resumes them.',
      remedy: { label: 'Restart O', do: 'reboot:O' },
    },
    {
      when: 'leaves the job suspended',
      until: 'O considers * done',
      afterRepair: true,
      says: 'The new operator does not know that the job was left suspended.',
      remedy: { label: 'Suspend and resume the job', do: 'O:suspend 1' },
    },
    {
      when: 'RESUME misses',
      until: 'O considers * done',
      afterRepair: true,
      says: 'Nobody repeats RESUME for a worker that has missed it.',
      remedy: { label: 'Suspend and resume the job', do: 'O:suspend 1' },
    },
  ],
}

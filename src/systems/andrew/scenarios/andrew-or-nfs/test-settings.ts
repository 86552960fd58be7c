import type { TestSettings } from '../../../../testing/library/settings.ts'
export const settings: TestSettings = {
  golden: { layer: 'message', fromMs: 10_000 },
  scale: { loadUnits: 10 },
  otherAnswers: [
    { prediction: 'partition', parameters: { callbackSeconds: 5 }, answer: /^Neither/ },
    { prediction: 'validation', parameters: { design: 'afs-2' }, answer: /^Hardly/ },
    { prediction: 'slowdown', parameters: { design: 'afs-2' }, answer: /^Less/ },
    { prediction: 'nfs', parameters: { loadUnits: 1 }, answer: /^Still NFS/ },
  ],
}

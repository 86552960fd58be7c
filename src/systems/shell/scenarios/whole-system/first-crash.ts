/** The crash that the lesson invites a newcomer to cause. It teaches one thing, and leaves the next page's question open. */
import { run } from '../../../../scenario/document/authoring/lesson-parts.ts'
import { is, metricIs, type Outcome } from '../../../../scenario/document/authoring/shorthand.ts'

export const UNDISTURBED = run('undisturbed', 'The build, with every file server running', {
  overrides: { serverCrash: 'off' },
})

const RETRY = { kind: 'taskBegun', entity: 'P*', where: { isRetry: true } }

export const COMPILED_AGAIN: Outcome = {
  title: 'The compilation runs again elsewhere',
  when: [
    is('serverCrash', 'off'),
    { occurs: { kind: 'crash', entity: 'P*' } },
    // After any further fault, the retry is no longer the news.
    { never: { kind: 'crash', nth: 2 } },
    ...['reboot', 'isolated', 'cableCut'].map((kind) => ({ never: { kind } })),
    metricIs('recipesRetried', '=', 1),
    metricIs('commandsFailed', '=', 0),
  ],
  witness: RETRY,
  text: 'The crashed processor no longer answers W1, so make starts that compiler again on another one. Any will do, because all see the same files.',
  figures: ['sequence'],
  show: { machines: ['W1', 'P*', 'RS'], messages: ['make -j4', 'cc *', 'RUN*'] },
}

// A student's protocol gets a sandbox from `@operation` alone.
import { expect, test } from 'vitest'
import { askedIn, rowOf } from '../../../analysis/sandbox/operation-rows.ts'
import { editedCopy } from '../../../sharing/links/edited-lesson.ts'
import { testPage } from '../../../testing/page/page.ts'
import { trial } from '../../../testing/runs/trial.ts'
import { lessonModelOf } from '../../drawing/picture/load-model.ts'
import { linkOf, readLink } from '../../store/links/link.ts'
import { placesHere } from '../../store/modes/places.ts'
import { press, pressesHere } from './pressing.ts'
import '../../store/links/own-document.ts'

const CODE = `
class Client(Node):
    @operation
    def put(self, value=1):
        """Store a value"""
        self.value = value
        self.send(nodes(Server), "put", value=value)
        self.set_timer("retry", 10)

    def on_retry(self):
        self.put(self.value)

    def on_stored(self, sender):
        self.cancel_timer("retry")

class Server(Node):
    def on_put(self, sender, value):
        self.send(sender, "stored")
`

const documentOf = (code) => editedCopy({ id: 'protocol' }, code, false).document

async function opened(code) {
  const page = testPage()
  await page.open(documentOf(code), { authored: true, code: true })
  return page
}

function resultsOf({ run, cursor }) {
  const model = lessonModelOf(run)
  const instant = { prefix: run.trace.prefix(cursor), isSettled: true }
  return askedIn(model, run.inputs.interventions, []).map(
    (asked) => rowOf(model, asked, instant, false).words,
  )
}

test('an operation works, waits for a crashed server, and ends after its restart', async () => {
  const { store, state, act } = await opened(CODE)
  await act((s) => s.visit('sandbox'))
  expect(state().mode.kind).toBe('operations')
  expect(pressesHere(state()).map(({ label }) => label)).toEqual(['C: Store a value'])
  await act(() => press(store, 0))
  await act((s) => s.intervene({ time: s.cursor.time, action: 'crash', target: 'S' }))
  await act(() => press(store, 0))
  expect(resultsOf(state())).toEqual(['done', 'waits for its “retry” timer'])
  await act((s) => s.intervene({ time: s.cursor.time, action: 'reboot', target: 'S' }))
  expect(resultsOf(state())).toEqual(['done', 'done'])

  const { opening } = await readLink(await linkOf(state()), () => undefined)
  await act((s) => s.gallery())
  await act((s) => s.openRun(opening))
  expect(state().mode.kind).toBe('operations')
  expect(resultsOf(state())).toEqual(['done', 'done'])
})

test('a protocol without operations has no sandbox', async () => {
  const { state } = await opened(CODE.replace('    @operation\n', ''))
  expect(placesHere(state())).not.toContain('sandbox')
})

test('the implied parameter leaves the fingerprint as it was', () => {
  const document = documentOf(CODE)
  const fingerprintOf = (each) => trial(each, {}).summary.fingerprint
  expect(fingerprintOf(document)).toBe(fingerprintOf({ ...document, switches: [] }))
})

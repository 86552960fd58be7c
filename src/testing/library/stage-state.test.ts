// @slow
/** Compares the state on the stages of the file and execution lessons with what their captions say. */
import { expect, test } from 'vitest'
import { chipText } from '../../analysis/lesson/figure.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { slidesOf } from './slides.ts'

const STATED = {
  'stale-cache': [
    ['told', 'W2', 'Place', 'not trusted'],

    ['announced', 'F', 'Callback table', ''],
    ['state', 'F', 'Callback table', 'W1 W2 W3'],
    ['state', 'W2', 'Promise', 'callback'],
  ],
  'file-server-cache': [
    ['miss', 'C1', 'Duration', 'last read: 28 ms'],
    ['hit', 'C1', 'Duration', 'last read: 10 ms'],
    ['evict', 'F', 'Blocks', '78 70 75 46 69 53 73 95 55 79 94 35'],
    ['on-disk', 'F', 'Saved block', 'has S’s write'],
    ['answer to lost', 'F', 'Saved block', 'lacks S’s write'],
  ],
  'processor-pool': [
    ['own', 'P4', 'Queue', 'W4 W4 W4'],
    ['stale', 'P5', 'Queue', 'W5'],
    ['committed', 'R', 'Estimates', '2 1 0 2'],
    ['answer to server-down', 'R', 'Estimates', ''],
  ],
  'process-migration': [
    ['turned-back', 'Old', 'Amount', '5 KB dirty (×)'],
    ['turned-back', 'New', 'Amount', 'received 256 + 40 + 11 KB'],
    ['thawed', 'Old', 'Memory 1', ''],
    ['answer to crash', 'New', 'Memory 1', ''],
  ],
  'whole-file-or-pages': [
    ['answer to crash', 'P', 'Pages 1', 'new new old old'],
    ['answer to crash', 'A', 'Pages 1', 'old old old old'],
  ],
  'terminal-as-server': [
    ['local', 'W', 'Line buffer', 'First line: many'],
    ['line', 'W', 'Line buffer', ''],
    ['answer to crash', 'W', 'Screen', 'First line: many machines look like one'],
  ],
}

test.each(Object.entries(STATED))(
  'the stage of %s agrees with its captions',
  async (id, stated) => {
    const slides = await slidesOf(libraryDocument(id))
    const drawn = stated.map(([slide, machine, row]) => {
      const [{ model, cursor }] = slides.find(({ name }) => name === slide).runs
      const { stageRows } = model.cards.find(({ name }) => name === machine)
      const { history } = stageRows.find(({ label }) => label === row)
      return [
        slide,
        machine,
        row,
        latest(history, model.trace.prefix(cursor)).chips.map(chipText).join(' '),
      ]
    })
    expect(drawn).toEqual(stated)
  },
)

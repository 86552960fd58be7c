import { expect, test } from 'vitest'
import { compare } from './compare.ts'

const LINES_SHOWN = 40

/** Call it beside the scenario's other tests, whose runs it shares. */
export function testBaseline({ id }: { readonly id: string }): void {
  test('matches its baseline, and keeps what releases recorded', async () => {
    const update = process.env.UPDATE_GOLDEN === '1'
    const { broken, changed } = await compare(id, update)
    expect(
      broken.slice(0, LINES_SHOWN),
      'A released name must stay, and a released result may change only with a raised revision',
    ).toEqual([])
    expect(
      update ? [] : changed.slice(0, LINES_SHOWN),
      `If this is intended, run: npm run baseline -- ${id}`,
    ).toEqual([])
  })
}

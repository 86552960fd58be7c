// Takes a lesson at the sizes of phones. A desktop browser's window cannot be so small, so frames stand in for it.
import assert from 'node:assert/strict'
import { hiddenParts, PHONE, TURNED_PHONE } from '../lessons/phone.ts'
import { until } from './drivers.ts'

const MOST_PRESSES = 200

function addFrame(src, size) {
  document.body.append(Object.assign(document.createElement('iframe'), { src, ...size }))
}

/** Waits until the page has stopped scrolling. Otherwise a fast driver presses “Read on” dozens of times during one smooth scroll. */
function pressNext() {
  document.querySelector('.foot .next').click()
  return new Promise((resolve) => {
    const quietMs = 100
    let timer = setTimeout(() => resolve(true), quietMs)
    const postpone = () => {
      clearTimeout(timer)
      timer = setTimeout(() => resolve(true), quietMs)
    }
    document.addEventListener('scroll', postpone, { capture: true })
  })
}

export async function walkInPhoneFrames(browser, url, link) {
  await browser.goto(`${url}blank`)
  for (const [i, size] of [PHONE, TURNED_PHONE].entries()) {
    await browser.evaluate(addFrame, url + link, size)
    const inFrame = (run) => browser.evaluate(`({ document } = frames[${i}]) => (${run})()`)
    for (let presses = 0; ; presses++) {
      assert.ok(presses < MOST_PRESSES, 'The lesson does not end.')
      const { settled, last } = await until('the main button', () =>
        inFrame(() => {
          const next = document.querySelector('[aria-busy=false] .next[aria-disabled=false]')
          return next && { ...next.closest('.story-panel').dataset }
        }),
      )
      if (settled === 'true')
        await until('the whole page', async () => {
          assert.deepEqual(await inFrame(hiddenParts), [])
          return true
        })
      if (last === 'true') break
      await inFrame(pressNext)
    }
  }
}

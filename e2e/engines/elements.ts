// Opens pages, and finds and clicks their elements, with either driver.
import { until } from './drivers.ts'

/** Waits for an element that holds the text, and optionally clicks it. */
export const find = (browser, selector, text = '', click = false) =>
  until(`${selector} ${text}`, () =>
    browser.evaluate(
      (selector, text, click) => {
        const found = [...document.querySelectorAll(selector)].find((each) =>
          each.textContent.includes(text),
        )
        if (click) found?.click()
        return Boolean(found)
      },
      selector,
      text,
      click,
    ),
  )
export const click = (browser, selector, text) => find(browser, selector, text, true)

export async function visit(browser, address) {
  await browser.goto('about:blank')
  // Firefox's driver can answer early if the old page rewrites its address, and then loses the next navigation.
  await until('the blank page', () =>
    browser.evaluate(() => location.href === 'about:blank' && document.readyState === 'complete'),
  )
  await browser.goto(address)
}

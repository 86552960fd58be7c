// A reporter for Playwright that keeps the journal of the browser tests, and leaves out those that it lists.
import { Journal } from './journal.mjs'

/** @typedef {import('@playwright/test/reporter').Reporter} Reporter */

export default class BrowserJournal {
  journal = new Journal()

  /** @type {NonNullable<Reporter['preprocess']>} */
  async preprocess({ suite, testRun }) {
    for (const test of suite.allTests()) if (this.journal.has(test.id)) testRun.exclude(test)
  }

  /** @type {NonNullable<Reporter['onTestEnd']>} */
  onTestEnd(test) {
    if (test.outcome() === 'expected') this.journal.add(test.id)
  }
}

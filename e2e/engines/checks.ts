// What `npm run test:engines` checks in each browser: every scenario's fingerprint against Node's, and the core flow.
import assert from 'node:assert/strict'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { preview } from 'vite'
import { Check } from '../../src/many-runs/search/check.ts'
import { defaultInputs } from '../../src/scenario/document/default-inputs.ts'
import { activeSteps } from '../../src/scenario/document/story/active-steps.ts'
import { library, libraryDocument } from '../../src/scenario/registry/catalogue.ts'
import { decodeLink, encodeLink } from '../../src/sharing/links/link.ts'
import { trial } from '../../src/testing/runs/trial.ts'
import { linkTo, markLink } from '../../src/ui/store/links/plain-links.ts'
import { DRIVERS, until } from './drivers.ts'
import { click, find, visit } from './elements.ts'
import { leaveLevels, reloadAfterLostScripts } from './navigation.ts'
import { walkInPhoneFrames } from './phone.ts'

const Key = { pageDown: '\uE00F', home: '\uE011' }
const lesson = libraryDocument('two-phase-commit')
const exercise = libraryDocument('repair-name-cache')
const inNode = (scenario, inputs) => trial(scenario, inputs, 'nothing').summary.fingerprint

function inWorker(script, request) {
  window.simulator ??= new Worker(script)
  return new Promise((resolve) => {
    window.simulator.onerror = ({ message }) => resolve(message)
    window.simulator.onmessage = ({ data }) => {
      if (data.type === 'done') resolve(data.summary.fingerprint)
      if (data.type === 'failed') resolve(data.sentence)
    }
    window.simulator.postMessage(request)
  })
}

/** In order; each continues from the one before. */
const FLOW = {
  async lesson(browser, url) {
    await browser.goto(url)
    await click(browser, `#scn-${lesson.id}`)
    await find(browser, '[data-settled=true]')
    for (const faster of ']]]') await browser.press(faster)
    for (const { title, ask } of activeSteps(lesson)) {
      await find(browser, '[data-settled=true] h2', title)
      await browser.press(ask ? 'r' : Key.pageDown)
      if (!ask) continue
      await find(browser, '[data-settled=true] .choice.right')
      await browser.press(Key.pageDown)
    }
    await find(browser, 'h2', lesson.takeaway.title)
    await find(browser, '.lesson-drawing text', 'COMMIT')
  },
  async export(browser) {
    await browser.evaluate(() => {
      // Neither driver can operate the browser's own dialogs.
      window.print = () => {}
      HTMLAnchorElement.prototype.click = function () {
        window.saved = Object.assign(new Image(), { src: this.href })
      }
    })
    await browser.press('s')
    await click(browser, 'summary', 'Export or embed')
    await click(browser, 'button', 'Save as PNG')
    assert.equal(
      await until('the PNG', () => browser.evaluate(() => window.saved?.naturalWidth)),
      await browser.evaluate(
        () => 2 * document.querySelector('.lesson-drawing svg').getBoundingClientRect().width,
      ),
    )
    await click(browser, '.export-ticks label', 'Answers')
    await click(browser, 'button', 'Print a handout')
    await find(browser, '.handout h2', 'Answer to step')
  },
  async 'fault-and-link'(browser) {
    await click(browser, '.dialog-close')
    await browser.press(Key.home)
    await browser.press('i')
    await click(browser, '.suggestions button', 'Crash')
    await find(browser, '[data-settled=true]', 'Your experiment')
    await browser.press('s')
    const link = await until('the link', () =>
      browser.evaluate(() => document.querySelector('.link-text')?.value),
    )
    const { inputs } = decodeLink(new URL(link).hash).state
    assert.notEqual(inputs.interventions.length, 0)
    await visit(browser, link)
    await click(browser, 'button', 'More')
    await click(browser, 'button', 'Results and events')
    await find(browser, '[aria-label="Run checksum"]', inNode(lesson, inputs))
    await browser.press('v')
    for (const tab of ['Wire', 'Timeline']) {
      await click(browser, '.tabs button', tab)
      await find(browser, '.tabs [aria-pressed=true]', tab)
      await find(browser, '.timeline-place svg', 'P1')
    }
  },
  async presentation(browser) {
    await click(browser, 'button', 'Present')
    await find(browser, '[data-mode=presentation] .lesson-drawing text')
    const gaps = await browser.evaluate(() => {
      const { right, bottom } = document.querySelector('.story-panel').getBoundingClientRect()
      return [innerWidth - right, innerHeight - bottom].map(Math.round)
    })
    assert.deepEqual(gaps, [0, 0])
  },
  async presenter(browser, url) {
    const [first, second] = activeSteps(lesson)
    await visit(browser, url + linkTo(lesson))
    await find(browser, '[data-settled=true] h2', first.title)
    await browser.evaluate(() => {
      // The drivers attach to one window, so the second is reached through the first.
      const { open } = window
      window.open = (...args) => (window.second = open(...args))
    })
    // The tab is still presenting.
    await browser.press('n')
    const shows = (title) =>
      until(`“${title}” in the presenter’s window`, () =>
        browser.evaluate(
          (title) => window.second?.document.querySelector('h2')?.textContent === title,
          title,
        ),
      )
    await shows(first.title)
    const layout = await browser.evaluate(() => {
      const { document } = window.second
      document.querySelector('footer > .solid').click()
      return window.second.getComputedStyle(document.querySelector('main')).display
    })
    assert.equal(layout, 'grid')
    await shows(second.title)
    await browser.evaluate(() => window.second.close())
    await find(browser, '[data-mode=presentation] h2', second.title)
  },
  async deck(browser) {
    await browser.evaluate(() => {
      HTMLAnchorElement.prototype.click = function () {
        window.saved = this.download
      }
    })
    await browser.press('s')
    await click(browser, '.projected-code button', 'Address and exports')
    await click(browser, 'button', 'Save PowerPoint slides')
    assert.match(await until('the deck', () => browser.evaluate(() => window.saved)), /\.pptx$/)
  },
  async syllabus(browser, url) {
    await visit(browser, `${url}#syllabus`)
    await click(browser, 'a[href*=".paxos@"]')
    await find(browser, '[data-settled=true] h2', activeSteps(libraryDocument('paxos'))[0].title)
    await click(browser, 'button', 'Code')
    await find(browser, '[aria-label="Result"]', 'Violated: At most one value is chosen')
  },
  async check(browser, url) {
    const { run } = new Check(exercise, defaultInputs(exercise)).search(1000)
    await visit(browser, url + linkTo(exercise))
    await find(browser, '[data-settled=true]')
    await click(browser, 'button', 'Check')
    await find(browser, '[data-settled=true]', `Found in run\u00a0${run}.`)
  },
  levels: (browser, url) => leaveLevels(browser, url + linkTo(libraryDocument('whole-system'))),
  reload: (browser) => reloadAfterLostScripts(browser, linkTo(lesson)),
  phone: (browser, url) => walkInPhoneFrames(browser, url, linkTo(lesson)),
  async marking(browser, url) {
    const [challenge] = lesson.challenges
    const teacher = linkTo(lesson, challenge)
    const { state } = decodeLink(teacher)
    const interventions = [{ time: 120e6, action: 'crash', target: 'C' }]
    const answer = encodeLink({ ...state, inputs: { ...state.inputs, interventions } })
    await visit(browser, url + markLink(teacher))
    await find(browser, 'textarea')
    await browser.evaluate((text) => {
      document.querySelector('textarea').focus()
      document.execCommand('insertText', false, text)
    }, `Name,Link\nAda,${url}${answer}\nBo,${url}${teacher}`)
    await click(browser, 'button.solid', 'Mark')
    await find(browser, 'main', '1 of 2 solved.')
  },
}

async function testBrowser(name, browser, url, expected, record) {
  console.log(`${name} ${browser.version}`)
  const script = `assets/${readdirSync('dist/assets').find((file) => file.startsWith('simulation.worker'))}`
  await browser.goto(`${url}blank`)
  for (const [i, scenario] of library.entries()) {
    const request = {
      type: 'run',
      runId: i + 1,
      document: scenario,
      inputs: defaultInputs(scenario),
      level: 'nothing',
    }
    const actual = await browser.evaluate(inWorker, script, request)
    record(actual === expected[i] ? null : `${scenario.id} gives ${actual}, Node ${expected[i]}`)
  }
  console.log(`  ${library.length} fingerprints compared`)
  for (const [step, run] of Object.entries(FLOW)) {
    console.log(`  ${step}`)
    try {
      await run(browser, url)
      record(null)
    } finally {
      writeFileSync(`shots/engines/${name}-${step}.png`, await browser.screenshot(), 'base64')
    }
  }
}

const blankPage = {
  name: 'blank-page',
  configurePreviewServer({ middlewares }) {
    middlewares.use('/blank', (_, response) =>
      response.setHeader('content-type', 'text/html').end('<!doctype html>'),
    )
  },
}

export async function testEngines(names) {
  mkdirSync('shots/engines', { recursive: true })
  const expected = library.map((scenario) => inNode(scenario))
  const server = await preview({
    configFile: false,
    plugins: [blankPage],
    preview: { host: '127.0.0.1', port: 0 },
  })
  const counts = { passed: 0, failed: 0 }
  const record = (failure) => {
    counts[failure ? 'failed' : 'passed']++
    if (failure) console.error(`  FAILED: ${failure}`)
  }
  const deferred = []
  const cleanUp = async () => {
    while (deferred.length > 0) await deferred.pop()()
  }
  process.once('SIGINT', () => cleanUp().then(() => process.exit(130)))
  for (const name of names) {
    try {
      const browser = await DRIVERS[name]((step) => deferred.push(step))
      await testBrowser(name, browser, server.resolvedUrls.local[0], expected, record)
    } catch (error) {
      record(`${name}: ${error.message}`)
    }
    await cleanUp()
  }
  await server.close()
  return counts
}

// Without `--`, npm keeps a script's options for itself, so `npm run sim run lost-reply --seed=7` would print the run
// of the default seed. npm 10 in PowerShell even drops a `--` that is there. A script that imports this stops instead.

/** The options of all scripts. npm leaves each in the environment, where nothing else tells them from its own settings. */
const OPTIONS =
  `all at attempt cases challenge check count cpu-seconds curves dark derived dissector encoding excuses
  experiments explain failed fault faults file followed from goal gradescope guided hide-text host id-column json keep
  layout link link-column machines manual metric most motion name-column no-build out pcap plot points port present print random
  record refusals results review rules runs seed seeds set shard size switch timeline trace trials type var wire
  workers write`.split(/\s+/)

/**
 * npm reads these as settings of another name.
 * @type {Record<string, string>}
 */
const SETTINGS = { 'no-build': 'build', pcap: 'parseable' }

const swallowed = OPTIONS.filter(
  (name) => `npm_config_${(SETTINGS[name] ?? name).replaceAll('-', '_')}` in process.env,
)
if (swallowed.length > 0) {
  const { npm_lifecycle_event: name, npm_lifecycle_script: command } = process.env
  console.error(
    `Nothing was run, because npm has kept ${swallowed.map((each) => `--${each}`).join(' and ')} for itself. Write “npm run ${name} --” before the arguments. In PowerShell, write “${command}” instead.`,
  )
  process.exit(2)
}

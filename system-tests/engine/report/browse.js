// Uses a report as a person would: node browse.js CHROMIUM DIRECTORY
const fs = require("fs");
const puppeteer = require("puppeteer-core");

const [chromium, dir] = process.argv.slice(2);
const problems = [];

function check(name, holds) {
  console.log(`${holds ? "ok   " : "FAIL "} ${name}`);
  if (!holds) problems.push(name);
}

// Milliseconds until the page has handled an event and is laid out again.
async function time(page, action) {
  const start = performance.now();
  await action();
  await page.evaluate(() => new Promise(done => requestAnimationFrame(() => setTimeout(done))));
  return Math.round(performance.now() - start);
}

const count = page => page.$eval("#count", node => node.textContent);

(async () => {
  const browser = await puppeteer.launch({executablePath: chromium, timeout: 300000, protocolTimeout: 900000,
    args: ["--host-resolver-rules=MAP * ~NOTFOUND", ...(process.getuid?.() === 0 ? ["--no-sandbox"] : [])]});
  const page = await browser.newPage();
  page.setDefaultTimeout(300000);
  const messages = [];
  page.on("console", message => messages.push(message.text()));
  page.on("pageerror", error => messages.push(String(error)));
  page.on("request", request => /^(file|data|blob):/.test(request.url()) || messages.push(request.url()));
  await page.setViewport({width: 1400, height: 1000});

  const megabytes = fs.statSync(`${dir}/report.html`).size / 1e6;
  check(`the file has ${megabytes.toFixed(2)} MB, less than 5`, megabytes < 5);
  const opened = await time(page, () => page.goto(`file://${dir}/report.html`));
  check(`opens in ${opened} ms`, /\d/.test(await count(page)));
  await page.screenshot({path: `${dir}/light.png`});

  const before = await count(page);
  await page.keyboard.press("/");
  check("the key / moves to the search", await page.evaluate(() => document.activeElement.id === "search"));
  const searched = await time(page, () => page.keyboard.type("web0177"));
  check(`searches in ${searched} ms`, (await count(page)) !== before);
  await page.screenshot({path: `${dir}/search.png`});
  await page.$eval("#search", node => { node.value = ""; node.dispatchEvent(new Event("input")); });
  const all = await count(page);
  const filtered = await time(page, () => page.click("#filters button"));
  check(`filters in ${filtered} ms`, (await count(page)) !== all);
  await page.click("#filters button");
  const byTask = await page.$eval("#results", node => node.textContent);
  const grouped = await time(page, () => page.select("#group", "host"));
  check(`groups by host in ${grouped} ms`, await page.$eval("#results", node => node.textContent) !== byTask);
  await page.select("#group", "task");

  // The keyboard reaches and opens a result.
  await page.focus("#results details:not([open]) summary");
  const open = () => page.$$eval("#results details[open]", nodes => nodes.length);
  const openBefore = await open();
  await page.keyboard.press("Enter");
  check("Enter opens a result", (await open()) === openBefore + 1);

  await page.addScriptTag({path: require.resolve("axe-core/axe.min.js")}).catch(() => {});
  for (const scheme of ["light", "dark"]) {
    await page.emulateMediaFeatures([{name: "prefers-color-scheme", value: scheme}]);
    const found = await page.evaluate(() => (typeof axe === "undefined" ? null : axe.run()));
    const serious = found && found.violations.filter(each => ["serious", "critical"].includes(each.impact));
    check(`axe-core finds nothing serious (${scheme})`, serious && serious.length === 0);
    if (serious) serious.forEach(each => console.log(`      ${each.id}: ${each.help}: ${each.nodes[0].html.slice(0, 150)}`));
  }
  await page.screenshot({path: `${dir}/dark.png`});
  await page.emulateMediaFeatures([{name: "prefers-color-scheme", value: "light"}]);
  await page.setViewport({width: 380, height: 800});
  check("fits the width of a phone", await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  await page.screenshot({path: `${dir}/phone.png`});

  const pdf = await page.pdf({path: `${dir}/report.pdf`, format: "A4"});
  const pages = Buffer.from(pdf).toString("latin1").match(/\/Type\s*\/Page\b/g).length;
  check(`prints on ${pages} pages`, pages <= 10);
  check("no output of a host ran", await page.evaluate(() => window.hacked === undefined));
  check(`no errors and no requests: ${messages.join("; ") || "none"}`, messages.length === 0);
  await browser.close();
  process.exit(problems.length ? 1 : 0);
})();

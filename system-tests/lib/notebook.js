// Works in the notebook as a person would: TOKEN=... node notebook.js CHROMIUM URL
const puppeteer = require("puppeteer-core");

const [chromium, url] = process.argv.slice(2);
const CELL = [
  "%pip install --no-index greeting-1.0-py3-none-any.whl",
  "import greeting",
  "!for n in 0 1 2; do ssh -n ssh-node$n 'echo `whoami`@`hostname`'; done",
].join("\n");

// Follows the links of the file browser to the newest snapshot in which the notebook has the text.
async function openEarlierVersion(page, headers, text) {
  for (let attempt = 0; attempt < 30; attempt++) {
    await page.goto(`${url}/tree`);
    await (await page.waitForSelector("a.item_link[href$='earlier-versions']")).click();
    await page.waitForSelector("a.item_link[href*='earlier-versions/2']");
    const links = await page.$$eval("a.item_link[href*='earlier-versions/2']", found => found.map(link => link.href));
    for (const link of links.sort().reverse()) {
      const answer = await fetch(`${link.replace("/tree/", "/files/")}/browser.ipynb`, {headers});
      if ((await answer.text()).includes(text)) {
        await page.goto(`${link.replace("/tree/", "/notebooks/")}/browser.ipynb`);
        await page.waitForFunction(wanted => document.querySelector(".CodeMirror")?.innerText.includes(wanted), {polling: 500}, text);
        return page.waitForSelector("#readonly-indicator", {visible: true});
      }
    }
    await new Promise(resolve => setTimeout(resolve, 2000));
  }
  throw new Error(`no snapshot has ${text}`);
}

(async () => {
  const browser = await puppeteer.launch({
    acceptInsecureCerts: true,
    executablePath: chromium,
    timeout: 180000,
    args: ["--no-sandbox", "--no-proxy-server", `--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE ${new URL(url).hostname}`],
  });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(170000);
    await page.goto(`${url}/login?next=/api`);
    await page.type("#password_input", process.env.TOKEN);
    await Promise.all([page.waitForNavigation(), page.click("#login_submit")]);
    const headers = {Authorization: `token ${process.env.TOKEN}`};
    const file = `${url}/api/contents/browser.ipynb`;
    const metadata = {kernelspec: {name: "python3", display_name: "Python 3"}};
    const write = cells => fetch(file, {method: "PUT", headers, body: JSON.stringify({type: "notebook", content: {cells, metadata, nbformat: 4, nbformat_minor: 4}})});
    const draft = `draft_${Date.now()}`;
    page.on("dialog", dialog => dialog.accept());
    await write([{cell_type: "code", source: draft, metadata: {}, outputs: [], execution_count: null}]);
    await openEarlierVersion(page, headers, draft);
    await write([]);
    await page.goto(`${url}/notebooks/browser.ipynb`);
    await page.waitForSelector(".kernel_idle_icon");
    await page.click(".CodeMirror");
    await page.keyboard.sendCharacter(CELL);
    await page.waitForFunction(() => document.querySelector(".CodeMirror").innerText.includes("done"), {polling: 500});
    await page.click("#run_int button");
    await page.waitForFunction(() => /\d/.test(document.querySelector(".input_prompt").innerText), {polling: 500});
    await page.waitForSelector(".kernel_idle_icon");
    const output = await page.$eval(".output", node => node.innerText);
    console.log(output);
    await Promise.all([page.waitForResponse(answer => answer.request().method() === "PUT" && answer.ok()), page.click("#save-notbook button")]);
    await openEarlierVersion(page, headers, draft);
    process.exitCode = output.includes("hello from the wheel") && [0, 1, 2].every(n => output.includes(`calico@ssh-node${n}`)) ? 0 : 1;
  } finally {
    await browser.close();
  }
})();

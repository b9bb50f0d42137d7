// Logs in to Notebook 7 and runs a cell in the empty cell.ipynb: TOKEN=... node cell.js CHROMIUM URL VERSION
const puppeteer = require("puppeteer-core");

const [chromium, url, version] = process.argv.slice(2);
const CELL = [
  "%pip install --quiet toolz",
  "import notebook, toolz",
  "print('notebook', notebook.__version__, 'counts', toolz.count(range(42)))",
  "!for n in 0 1 2; do ssh -n ssh-node$n 'echo `whoami`@`hostname`'; done",
].join("\n");
const EXPECTED = [`notebook ${version} counts 42`, ...[0, 1, 2].map(n => `calico@ssh-node${n}`)];

(async () => {
  const browser = await puppeteer.launch({
    executablePath: chromium,
    timeout: 180000,
    // The suite verifies the certificate with curl.
    acceptInsecureCerts: true,
    args: [
      ...(process.getuid() === 0 ? ["--no-sandbox"] : []),
      ...["--disable-gpu", "--disable-quic", "--disable-component-update", "--no-proxy-server"],
      `--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE ${new URL(url).hostname}`,
    ],
  });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(170000);
    await page.goto(`${url}/login?next=/notebooks/cell.ipynb`);
    await page.type("#password_input", process.env.TOKEN);
    await Promise.all([page.waitForNavigation(), page.click("#login_submit")]);
    await page.waitForSelector(".jp-Notebook-ExecutionIndicator[data-status=idle]");
    await page.locator(".jp-CodeCell .cm-content").click();
    await page.keyboard.sendCharacter(CELL);
    await page.keyboard.down("Shift");
    await page.keyboard.press("Enter");
    await page.keyboard.up("Shift");
    await page.waitForFunction(() => /\d/.test(document.querySelector(".jp-InputPrompt").innerText), {polling: 500});
    await page.waitForSelector(".jp-Notebook-ExecutionIndicator[data-status=idle]");
    const output = await page.$eval(".jp-OutputArea", node => node.innerText);
    console.log(output);
    process.exitCode = EXPECTED.every(text => output.includes(text)) ? 0 : 1;
  } finally {
    await browser.close();
  }
})();

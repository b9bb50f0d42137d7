// Works in the notebook as a person would: TOKEN=... node notebook.js CHROMIUM URL
const puppeteer = require("puppeteer-core");

const [chromium, url] = process.argv.slice(2);
const CELL = "!for n in 0 1 2; do ssh -n ssh-node$n 'echo `whoami`@`hostname`'; done";

(async () => {
  const browser = await puppeteer.launch({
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
    await fetch(file, {method: "PUT", headers, body: JSON.stringify({type: "notebook", content: {cells: [], metadata, nbformat: 4, nbformat_minor: 4}})});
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
    process.exitCode = [0, 1, 2].every(n => output.includes(`calico@ssh-node${n}`)) ? 0 : 1;
  } finally {
    await browser.close();
  }
})();

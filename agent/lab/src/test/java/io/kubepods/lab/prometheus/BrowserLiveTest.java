package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.PatientServer;
import io.kubepods.agent.server.http.ServerSecurity;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.agent.view.PagePicture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node's page in a real browser. {@code -Dgolden.update} retakes the pictures of the documentation. */
class BrowserLiveTest {
    private static final String NAMES = "[...document.querySelectorAll('tbody th b')].map(b => b.textContent).join()";

    @TempDir
    private Path directory;

    @Test
    void thePageIsAliveAndUsable() throws Exception {
        try (RunningJar demo = RunningJar.start("--demo");
                Browser browser = new Browser(directory.resolve("profile"))) {
            browser.show(1_200, 760, false);
            browser.open("http://127.0.0.1:" + demo.port() + "/");
            assertEquals("30", browser.evaluate("document.querySelectorAll('tbody tr').length"));

            assertTrue(browser.evaluate(NAMES).startsWith("suggest,auth,frontend,basket,"));
            // The page refreshes itself until the user stops it.
            String readAt = "document.querySelector('#summary div:last-child dd').textContent";
            String first = browser.evaluate(readAt);
            browser.until(readAt + " != '" + first + "'");
            browser.evaluate("document.querySelector('#state button').click()");
            assertEquals("Resume", browser.evaluate("document.querySelector('#state button').textContent"));
            browser.evaluate("document.querySelector('#state button').click()");

            // The container that is always throttled moves to the top after enough periods.
            browser.until(
                    "[...document.querySelectorAll('tbody tr')].slice(0, 16).some(r => r.innerText.includes('cart'))");
            browser.until("document.querySelectorAll('svg.spark').length > 0");

            // Sorting and filtering work without a page load, and the back button undoes them.
            browser.evaluate("window.stayed = true");
            browser.evaluate(
                    "[...document.querySelectorAll('thead a')].find(a => a.textContent == 'Container').click()");
            browser.until("location.search.includes('sort=name') && " + NAMES
                    + ".startsWith('render,sign,report-viewer,thumbnails')");
            browser.evaluate("(() => { const s = document.querySelector('select'); s.value = 'data';"
                    + " s.dispatchEvent(new Event('change', {bubbles: true})); })()");
            browser.until(NAMES + " == 'catalog-db,exporter'");
            assertTrue(browser.evaluate("location.search").contains("namespace=data"));
            assertTrue(browser.evaluate("location.search").contains("sort=name"));
            browser.evaluate("history.back()");
            browser.until(NAMES + ".split(',').length == 29");
            assertEquals("true", browser.evaluate("window.stayed"));

            // A refresh keeps the focus on a link.
            browser.evaluate("document.querySelector('thead a').focus()");
            String now = browser.evaluate(readAt);
            browser.until(readAt + " != '" + now + "'");
            assertEquals("A", browser.evaluate("document.activeElement.tagName"));

            String colours = "[...document.querySelectorAll('td small')].map(s => getComputedStyle(s).borderColor)";
            browser.until("new Set(" + colours + ").size == 3");

            browser.evaluate("document.querySelector('p a[href*=eviction]').click()");
            browser.until("document.querySelector('[aria-sort]').textContent == 'Eviction order'");

            browser.open("http://127.0.0.1:" + demo.port() + "/");
            browser.evaluate("document.querySelector('tbody a[href*=cart]').click()");
            browser.until("location.pathname == '/pod' && document.querySelector('#files pre') != null"
                    + " && document.querySelector('#files pre').textContent.includes('cpu.max')");

            // The files are folded away, and a refresh does not fold them again.
            assertEquals("false", browser.evaluate("document.querySelector('#files').open"));
            browser.evaluate("(window.files = document.querySelector('#files')).firstElementChild.click()");
            browser.until("!window.files.isConnected");
            assertEquals("true", browser.evaluate("document.querySelector('#files').open"));

            assertFitsAPhone(demo, browser);
            assertEquals(List.of(), browser.complaints());
        }
    }

    private static void assertFitsAPhone(RunningJar demo, Browser browser) throws Exception {
        for (String page : List.of("/", "/pod?name=basket", "/?view=advice")) {
            browser.show(390, 800, false);
            browser.open("http://127.0.0.1:" + demo.port() + page);
            String top = browser.evaluate("document.querySelector('.verdict, table').offsetTop");
            assertTrue(Integer.parseInt(top) < 270, page + ": the first problem is " + top + " pixels down");
            assertEquals(
                    "true",
                    browser.evaluate("document.documentElement.scrollWidth <= 390"),
                    page + ": no scrolling aside");
        }
    }

    /** The pictures go to target/pages. The demo's clock is stopped, so the pictures show the text that PagePictureTest compares. */
    @Test
    void drawsThePages() throws Exception {
        Path pictures = Files.createDirectories(Path.of("target/pages"));
        try (HttpServer server = PatientServer.start(PagePicture.routes(), ServerSecurity.NONE);
                Browser browser = new Browser(directory.resolve("profile"))) {
            String url = "http://127.0.0.1:" + server.address().getPort();
            for (String pod : List.of("suggest", "auth", "frontend", "basket")) {
                browser.show(1_200, 760, true);
                browser.open(url + "/pod?name=" + pod);
                browser.until("document.querySelector('.charts .line')?.getBBox().width > 200");
                browser.screenshot(pictures.resolve(pod + "-dark.png"));
            }
            browser.show(1_200, 760, false);
            browser.open(url + "/?view=advice");
            browser.screenshot(pictures.resolve("advice.png"));
            for (PagePicture page : PagePicture.values()) {
                browser.open(url + page.address);
                String below = page == PagePicture.NODE ? "tbody tr:nth-child(5)" : "table";
                String height = "Math.floor(document.querySelector('" + below + "').getBoundingClientRect().top)";
                browser.evaluate("document.documentElement.style.overflow = 'hidden'");
                browser.show(1_200, Integer.parseInt(browser.evaluate(height)), false);
                browser.screenshot(GoldenFile.UPDATE ? page.file : pictures.resolve(page.file.getFileName()));
                GoldenFile.check(page.textFile(), page.text());
            }
            assertEquals(List.of(), browser.complaints());
        }
    }
}

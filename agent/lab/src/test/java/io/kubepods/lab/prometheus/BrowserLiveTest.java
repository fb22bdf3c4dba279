package io.kubepods.lab.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.kubepods.GoldenFile;
import io.kubepods.agent.server.http.HttpServer;
import io.kubepods.agent.server.http.PatientServer;
import io.kubepods.agent.server.http.ServerSecurity;
import io.kubepods.agent.support.RunningJar;
import io.kubepods.agent.view.PagePicture;
import io.kubepods.lab.Lab;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** The node's page in a real browser. {@code -Dgolden.update} retakes the pictures of the documentation. */
class BrowserLiveTest {
    private static final String NAMES = "[...document.querySelectorAll('tbody th b')].map(b => b.textContent).join()";

    private static final String MADE = "document.querySelector('.made time').textContent";
    private static final String IS_SILENT =
            "(status => status.checkVisibility() && status.innerText.includes('does not answer'))(document.querySelector('[role=status]'))";
    private static final String TIME = "[-\\d]{10} [:\\d]{8} UTC";
    private static final Path PICTURES = Path.of("target/pages");

    @TempDir
    private Path directory;

    @Test
    void theListRefreshesUnlessItIsInUse() throws Exception {
        try (RunningJar demo = RunningJar.start("--demo");
                Browser browser = new Browser(directory.resolve("profile"))) {
            browser.show(720, 760, false);
            browser.open("http://127.0.0.1:" + demo.port() + "/?sort=eviction");
            String first = browser.evaluate(MADE);
            browser.until(MADE + " != '" + first + "'");

            // The page keeps its timer while it waits, so two more timers mean that it has skipped a refresh.
            browser.evaluate(
                    "(window.timers = 0, window.own = setTimeout, window.setTimeout = (run) => own(run, 50 + 0 * timers++))");
            for (List<String> use : List.of(
                    List.of(
                            "getSelection().selectAllChildren(document.querySelector('tbody th'))",
                            "getSelection().removeAllRanges()"),
                    List.of("document.querySelector('tbody a').focus()", "document.activeElement.blur()"),
                    List.of(
                            "(list.querySelector('table').style.width = '2000px', list.querySelector('.wide').scrollLeft = 50)",
                            "list.querySelector('.wide').scrollLeft = 0"))) {
                browser.evaluate("(window.list = document.getElementById('live'), " + use.get(0) + ", timers = 0)");
                browser.until("timers > 2");
                assertEquals("true", browser.evaluate("list.isConnected"), use.get(0));
                assertTrue(textOf(browser, "[role=status]").startsWith("Paused"), use.get(0));
                browser.evaluate(use.get(1));
                browser.until("!list.isConnected");
                assertEquals("", textOf(browser, "[role=status]"));
            }
            assertEquals(List.of(), browser.complaints());

            demo.stop();
            browser.until(IS_SILENT);
        }
    }

    @Test
    void aListInUseSaysThatItsAgentHangs() throws Exception {
        try (RunningJar demo = RunningJar.start("--demo");
                Browser browser = new Browser(directory.resolve("profile"))) {
            browser.open("http://127.0.0.1:" + demo.port() + "/");
            browser.evaluate("document.querySelector('tbody a').focus()");
            signal("STOP", demo);
            try {
                browser.until(IS_SILENT);
                browser.screenshot(Files.createDirectories(PICTURES).resolve("silent.png"));
            } finally {
                signal("CONT", demo);
            }
            browser.until("document.querySelector('[role=status]').innerText.startsWith('Paused')");
        }
    }

    private static void signal(String name, RunningJar agent) throws Exception {
        Lab.check(new ProcessBuilder("sh", "-c", "kill -" + name + " " + agent.pid()));
    }

    private interface Visit {
        void run(Browser browser, String url) throws Exception;
    }

    /** The demo's clock is stopped. */
    private void visit(Visit visit) throws Exception {
        try (HttpServer server = PatientServer.start(PagePicture.routes(), ServerSecurity.NONE);
                Browser browser = new Browser(directory.resolve("profile"))) {
            browser.show(1_200, 760, false);
            visit.run(browser, "http://127.0.0.1:" + server.address().getPort());
        }
    }

    private static void click(Browser browser, String selector, String text) throws Exception {
        browser.evaluate(
                "(window.isOld = true, [...document.querySelectorAll('%s')].find(each => each.textContent == '%s').click())"
                        .formatted(selector, text));
        browser.until("!window.isOld && document.readyState == 'complete'");
    }

    private static String textOf(Browser browser, String selector) throws Exception {
        return browser.evaluate(
                "[...document.querySelectorAll('" + selector + "')].map(each => each.innerText).join('\\n')");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAddressIsTheOnlyState(boolean hasScript) throws Exception {
        visit((browser, url) -> {
            browser.allowScripts(hasScript);
            browser.open(url + "/");
            browser.evaluate("document.forms.filter.find.value = ' Catalog  DB '");
            click(browser, "thead button", "Container");
            assertEquals("catalog-db,exporter", browser.evaluate(NAMES));
            assertTrue(browser.evaluate("location.search").contains("sort=name"));

            browser.evaluate(
                    "(document.forms.filter.find.value = '', document.forms.filter.namespace.value = 'payments')");
            click(browser, "form button", "Filter");
            assertEquals("gateway,tls-proxy Container", browser.evaluate(NAMES) + " " + textOf(browser, "[aria-sort]"));

            browser.evaluate("history.back()");
            browser.until(NAMES + " == 'catalog-db,exporter'");
            if (hasScript) {
                browser.until(
                        "document.forms.filter.namespace.value == '' && document.forms.filter.find.value.includes('Catalog')");
            }
            assertEquals(List.of(), browser.complaints());
        });
    }

    @Test
    void theAlertsFollowTheFilterAndAnEmptyResultSaysSo() throws Exception {
        visit((browser, url) -> {
            browser.open(url + "/?namespace=web");
            String alerts = textOf(browser, "li");
            assertTrue(
                    alerts.contains("web/basket")
                            && alerts.contains("KubepodsNodeCpuContention")
                            && !alerts.contains("shop/"),
                    alerts);

            browser.open(url + "/?find=nothing");
            assertTrue(textOf(browser, "main").contains("No container matches"));
            assertEquals("", textOf(browser, "li"));
        });
    }

    @Test
    void theOrderIsWhatTheHeadingSays() throws Exception {
        visit((browser, url) -> {
            browser.open(url + "/");
            assertEquals(
                    "critical",
                    browser.evaluate("document.querySelector('tbody tr').querySelector('small').textContent"));

            click(browser, "thead button", "Of its limit");
            List<Integer> shares = textOf(browser, "td[data-is^=Of]")
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("highest"))
                    .map(line -> Integer.parseInt(line.replaceAll("\\D", "")))
                    .toList();
            assertTrue(shares.size() > 20, shares::toString);
            assertEquals(shares.stream().sorted(Comparator.reverseOrder()).toList(), shares);
        });
    }

    @Test
    void eachPageSaysWhenItWasMadeAndLeadsOn() throws Exception {
        visit((browser, url) -> {
            for (String page : List.of("/", "/?view=advice", "/pod?name=basket", "/pod")) {
                browser.open(url + page);
                assertTrue(textOf(browser, ".made").matches("As of " + TIME + " · reload"), page);
            }
            browser.open(url + "/pod?name=basket");
            assertTrue(textOf(browser, ".verdict time").matches(TIME));
            assertFalse(textOf(browser, "main").contains("until now"));

            browser.open(url + "/pod?name=frontend");
            click(browser, ".verdict a", "ml/indexer");
            click(browser, ".verdict a", "web/frontend");
            browser.open(url + "/pod?name=web/baskte");
            click(browser, "main a", "web/basket-8b7d6c5f49-v5njr");
            browser.open(url + "/basket");
            click(browser, "a[href=\"/\"]", "Go to the node\\'s containers");

            browser.open(url + "/pod?name=exports");
            assertTrue(
                    textOf(browser, "td[data-is=\"Working set\"]").matches("(?s).*highest 22\\dMi.*"),
                    textOf(browser, "td"));
        });
    }

    @Test
    void eachBlockIsYamlAndNoSentenceHasAnId() throws Exception {
        visit((browser, url) -> {
            browser.open(url + "/");
            Map<String, String> limits = new TreeMap<>();
            for (String page : browser.evaluate(
                            "[...new Set([...document.querySelectorAll('tbody a')].map(a => a.href))]")
                    .split(",", -1)) {
                browser.open(page);
                for (JsonNode text : JsonMapper.shared()
                        .readTree(
                                browser.evaluate(
                                        "JSON.stringify([...document.querySelectorAll('.yaml')].map(each => each.textContent))"))) {
                    JsonNode block = YAMLMapper.shared().readTree(text.asString());
                    boolean isOnlyComments = text.asString()
                            .lines()
                            .allMatch(line -> line.strip().startsWith("#"));
                    assertTrue(
                            isOnlyComments
                                    || (block.size() == 1
                                            && block.findPath("resources").isObject()),
                            text::asString);
                    if (block.has("spec")) {
                        limits.put(
                                page.replaceAll(".*%2F(\\w+).*", "$1"),
                                block.at("/spec/resources/limits/cpu").asString());
                    }
                }
                assertFalse(
                        textOf(browser, "main > p").matches("(?s).*\\b[a-z]+_[a-z]+\\b.*"),
                        textOf(browser, "main > p"));
            }
            assertEquals(Map.of("invoices", "1"), limits);
        });
    }

    @Test
    void copyGivesWholeLinesAndSaysSo() throws Exception {
        visit((browser, url) -> {
            browser.show(390, 3_000, false); // the comments wrap
            browser.open(url + "/pod?name=basket");
            browser.clickWithMouse(".copy");
            assertEquals("Copied", textOf(browser, ".copy"));

            browser.evaluate("document.body.appendChild(document.createElement('textarea')).focus()");
            browser.paste();
            String pasted = browser.evaluate("document.activeElement.value");
            assertEquals(browser.evaluate("document.querySelector('.yaml').textContent"), pasted);
            assertTrue(pasted.endsWith("\n"), pasted);
        });
    }

    @Test
    void aPhoneCanSort() throws Exception {
        visit((browser, url) -> {
            browser.show(390, 800, false);
            browser.open(url + "/");
            assertEquals("true", browser.evaluate("document.querySelector('[value=cpu]').checkVisibility()"));
            assertEquals(
                    "32",
                    browser.evaluate(
                            "Math.min(...[...document.querySelectorAll('button')].map(each => each.offsetHeight))"));
            browser.clickWithMouse("[value=cpu]");
            browser.until("location.search.includes('sort=cpu')");
        });
    }

    @Test
    void anErrorPageHasTheStyleOfTheOthers() throws Exception {
        visit((browser, url) -> {
            browser.open(url + "/nothing");
            assertEquals("system-ui, sans-serif", browser.evaluate("getComputedStyle(document.body).fontFamily"));
        });
    }

    @Test
    void noLabelOfAKillOverprintsAnotherOnAPhone() throws Exception {
        visit((browser, url) -> {
            browser.show(390, 1_400, false);
            for (String pod : List.of("thumbnails", "recommender", "pricing", "basket")) {
                browser.open(url + "/pod?name=" + pod);
                browser.screenshot(Files.createDirectories(PICTURES).resolve("390-" + pod + ".png"));
                assertEquals("", browser.evaluate("""
                        [...document.querySelectorAll('figure svg')].flatMap(chart => [...chart.querySelectorAll('.end')]
                          .filter(label => label.textContent).map(label => label.getBBox())
                          .filter((box, i, all) => box.x < 0 || (i > 0 && box.x + box.width > all[i - 1].x)).map(box => box.x))"""), pod);
            }
        });
    }

    @Test
    void aBrokenAddressLeadsBack() throws Exception {
        visit((browser, url) -> {
            browser.open(url + "/pod?name=web%2");
            click(browser, "a[href=\"/\"]", "Go to the node\\'s containers");
            assertFalse(browser.evaluate(NAMES).isEmpty());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 768})
    void thePagesFitASmallWindow(int width) throws Exception {
        visit((browser, url) -> {
            for (String page : List.of("/", "/?view=advice", "/pod?name=basket")) {
                browser.show(width, 1_400, false);
                browser.open(url + page);
                browser.screenshot(
                        Files.createDirectories(PICTURES).resolve(width + page.replaceAll("\\W+", "-") + ".png"));
                String top = browser.evaluate("document.querySelector('.verdict, table').offsetTop");
                assertTrue(Integer.parseInt(top) < 270, page + ": the first problem is " + top + " pixels down");
                assertEquals(
                        "true",
                        browser.evaluate(
                                "[...document.querySelectorAll('html, .wide, .yaml')].every(each => each.scrollWidth <= Math.min(each.clientWidth, "
                                        + width + "))"),
                        page + " scrolls sideways");
            }
            String pixels =
                    "(text => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)(document.querySelector('figure text'))";
            assertTrue(Double.parseDouble(browser.evaluate(pixels)) >= 11, browser.evaluate(pixels));
        });
    }

    /** The pictures go to target/pages. The demo's clock is stopped, so the pictures show the text that PagePictureTest compares. */
    @Test
    void drawsThePages() throws Exception {
        Path pictures = Files.createDirectories(PICTURES);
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
                String below = page == PagePicture.NODE ? "tbody tr:nth-child(6)" : "table";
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

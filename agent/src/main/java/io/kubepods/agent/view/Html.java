package io.kubepods.agent.view;

import gg.jte.html.HtmlInterceptor;
import gg.jte.html.HtmlTemplateOutput;
import gg.jte.html.OwaspHtmlTemplateOutput;
import gg.jte.output.WriterOutput;
import io.kubepods.agent.server.http.Response;
import io.kubepods.agent.text.SafeText;
import io.kubepods.diagnosis.problems.Problem;
import io.kubepods.diagnosis.report.PodName;
import io.kubepods.diagnosis.tracking.OngoingProblem;
import java.io.BufferedWriter;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Renders the templates of {@code src/main/jte}, with a Content-Security-Policy that allows only own resources. */
final class Html {
    private static final String POLICY = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self';"
            + " img-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

    private static final DateTimeFormatter DAY_AND_CLOCK = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** The method that the build generates from a template. It escapes every value. */
    interface Template<T> {
        void render(HtmlTemplateOutput out, HtmlInterceptor interceptor, T model);
    }

    /** Also makes control characters safe, and those that reverse the text. Escaping for HTML leaves them. */
    private static final class SafeOutput extends OwaspHtmlTemplateOutput {
        SafeOutput(Writer html) {
            super(new WriterOutput(html));
        }

        @Override
        public void writeUserContent(@Nullable String value) {
            if (value != null) {
                super.writeUserContent(SafeText.ofLines(value));
            }
        }
    }

    private Html() {}

    @SuppressWarnings("NullAway") // jte's interceptor is optional
    static <T> Response render(int status, Template<T> template, T model) {
        Response.Body page = out -> {
            Writer html = new BufferedWriter(new OutputStreamWriter(out, StandardCharsets.UTF_8));
            template.render(new SafeOutput(html), null, model);
            html.flush();
        };
        return new Response(status, "text/html; charset=utf-8", Map.of(), page)
                .with("Content-Security-Policy", POLICY)
                .with("Referrer-Policy", "no-referrer");
    }

    static String urlEncoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    static String link(PodName pod) {
        return link(pod.podPath());
    }

    static String link(String pod) {
        return "/pod?name=" + urlEncoded(pod);
    }

    /** Returns a text such as "2027-01-05 08:15:03 UTC". */
    static String dayAndClock(Instant time) {
        return DAY_AND_CLOCK.format(time);
    }

    /** Returns the CSS class for throttling and delays. They get a colour only with a CPU warning or worse. */
    static String delayClass(List<Problem> problems) {
        boolean isHarmed = problems.stream()
                .anyMatch(each -> Problem.CPU.equals(each.resource())
                        && !each.isNote()
                        && OngoingProblem.Level.of(each.severity()) != OngoingProblem.Level.INFO);
        return isHarmed ? "delayed" : "harmless";
    }

    /** The word for the problem's severity, which is also its CSS class. */
    static String level(Problem problem) {
        return problem.isNote()
                ? "note"
                : OngoingProblem.Level.of(problem.severity()).name().toLowerCase(Locale.ROOT);
    }
}

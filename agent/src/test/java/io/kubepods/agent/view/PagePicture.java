package io.kubepods.agent.view;

import io.kubepods.Diagnosed;
import io.kubepods.Repository;
import io.kubepods.agent.demo.DemoNode;
import io.kubepods.agent.server.http.Request;
import io.kubepods.agent.server.http.Route;
import io.kubepods.agent.support.StartedDemo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The manual's pictures of the demo's pages. The text that each one shows is stored beside it. */
public enum PagePicture {
    NODE("node", "/", "", "(?:<tr class.*?){5}(?=<tr class)"),
    BASKET("basket", "/pod", "basket", "(?=<table)");

    public final Path file;
    public final String address;
    private final String path;
    private final String pod;
    private final String end;

    /** @param end a pattern for where the picture ends */
    PagePicture(String name, String path, String pod, String end) {
        file = Repository.path("dashboards/screenshots").resolve(name + ".png");
        address = pod.isEmpty() ? path : path + "?name=" + pod;
        this.path = path;
        this.pod = pod;
        this.end = end;
    }

    public static Map<String, Route> routes() throws IOException {
        return new Routes(Diagnosed.of(StartedDemo.sampler()), DemoNode.NAME, "0.1.0", "/metrics", DemoNode.TOUR)
                .byPath();
    }

    public Path textFile() {
        return Path.of(file.toString().replace(".png", ".txt"));
    }

    /** Without the times of day, and without the CPU use, which depends on the order in which the file system lists the cgroups. */
    public String text() throws Exception {
        Request request = new Request(path, Map.of("name", List.of(pod)), "");
        String html = Rendered.body(Objects.requireNonNull(routes().get(path)).answer(request));
        return Pattern.compile("(?s)<body.*?" + end)
                .matcher(html)
                .results()
                .findFirst()
                .orElseThrow()
                .group()
                .replaceAll("(?s)<select.*?</select>|<td data-is=\"CPU\">.*?</td>|<[^>]*>", "")
                .replaceAll("(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d(:\\d\\d)?", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining("\n", "", "\n"));
    }
}

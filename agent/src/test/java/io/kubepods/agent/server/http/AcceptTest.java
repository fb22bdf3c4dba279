package io.kubepods.agent.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AcceptTest {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    private static final String PROTOBUF =
            "application/vnd.google.protobuf; proto=io.prometheus.client.MetricFamily; encoding=delimited";

    /** Accept headers of real scrapers. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            TEXT         | ''
            TEXT         | */*
            TEXT         | text/html,application/xhtml+xml,application/xml;q=0.9,image/avif,image/webp,*/*;q=0.8
            OPEN_METRICS | application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,text/plain;version=0.0.4;q=0.5,*/*;q=0.1
            PROTOBUF     | application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited;q=0.6,application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.5,text/plain;version=0.0.4;q=0.3,*/*;q=0.2
            OPEN_METRICS | application/openmetrics-text;version=1.0.0;escaping=allow-utf-8;q=0.6,application/openmetrics-text;version=0.0.1;q=0.5,text/plain;version=1.0.0;escaping=allow-utf-8;q=0.4,text/plain;version=0.0.4;q=0.3,*/*;q=0.2
            TEXT         | text/plain;version=0.0.4;q=1,*/*;q=0.1
            TEXT         | application/openmetrics-text;version=0.0.1,text/plain;version=0.0.4;q=0.5
            """)
    void choosesWhatAClientLikesBest(String expected, String accept) {
        assertEquals(named(expected), choose(accept));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPEN_METRICS | text/plain;q=0.5, application/openmetrics-text
            OPEN_METRICS | text/plain;q=0, */*
            OPEN_METRICS | application/*, text/plain;q=0.9
            TEXT         | TEXT/Plain;Version="0.0.4", application/openmetrics-text; q=0.999
            PROTOBUF     | application/*;q=0.1, application/vnd.google.protobuf;q=0.2
            TEXT         | text/plain, application/openmetrics-text, application/vnd.google.protobuf
            OPEN_METRICS | text/plain;q=nonsense, application/openmetrics-text;q=0.1
            TEXT         | text/plain;q=7
            TEXT         | ,,;,
            """)
    void heedsQualitiesAndTheMostExactRange(String expected, String accept) {
        assertEquals(named(expected), choose(accept));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/json",
                "text/html",
                "text/plain;version=1.0.0",
                "application/vnd.google.protobuf;encoding=text",
                "*/*;q=0",
                "text/plain;q=0.0"
            })
    void choosesTheDefaultIfNothingMatches(String accept) {
        assertEquals(TEXT, choose(accept));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | gzip
            true  | deflate;q=0.5, GZIP
            true  | *
            true  | gzip;q=0.5
            true  | identity;q=0.5, gzip;q=1.0
            false | ''
            false | br, deflate
            false | gzip;q=0
            false | gzip;q=0, *
            false | identity, gzip;q=0.5
            """)
    void compressesForWhoLikesIt(boolean expected, String acceptEncoding) {
        assertEquals(expected, Accept.gzip(acceptEncoding));
    }

    private static String choose(String accept) {
        return Accept.choose(accept, List.of(TEXT, OPEN_METRICS, PROTOBUF));
    }

    private static String named(String name) {
        return switch (name) {
            case "TEXT" -> TEXT;
            case "OPEN_METRICS" -> OPEN_METRICS;
            default -> PROTOBUF;
        };
    }
}

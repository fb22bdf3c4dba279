package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.throttling.TickHistogram;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Converts histograms with both classic and native buckets. A scraper uses those that it supports. */
final class Histograms {
    /** The upper bounds of the classic buckets. The last one is +Inf. */
    static final double[] BOUNDS = DoubleStream.concat(
                    Arrays.stream(TickHistogram.bounds()), DoubleStream.of(Double.POSITIVE_INFINITY))
            .toArray();

    private static final int COLUMN_COUNT = BOUNDS.length + 3; // the buckets, count, sum and time of creation

    // Field numbers of Histogram, Bucket and BucketSpan in metrics.proto.
    private static final int COUNT = 1;
    private static final int SUM = 2;
    private static final int BUCKET = 3;
    private static final int SCHEMA = 5;
    private static final int ZERO_THRESHOLD = 6;
    private static final int ZERO_COUNT = 7;
    private static final int POSITIVE_SPAN = 12;
    private static final int POSITIVE_DELTA = 13;
    private static final int CREATED = 15;
    private static final int BUCKET_COUNT = 1;
    private static final int BUCKET_BOUND = 2;
    private static final int SPAN_OFFSET = 1;
    private static final int SPAN_LENGTH = 2;

    private Histograms() {}

    /** Returns the labels of each value in the row that {@link #add} adds. */
    static EncodedLabels[] columns() {
        EncodedLabels[] columns = new EncodedLabels[COLUMN_COUNT];
        Arrays.setAll(columns, i -> i < BOUNDS.length ? EncodedLabels.bucket(BOUNDS[i]) : EncodedLabels.NONE);
        return columns;
    }

    /** Adds a row for the text formats: cumulative buckets, count, sum and creation time in ms. All NaN for null. */
    static void add(@Nullable TickHistogram histogram, FamilyValues values) {
        if (histogram == null) {
            for (int i = 0; i < COLUMN_COUNT; i++) {
                values.add(Double.NaN);
            }
            return;
        }
        double cumulativeCount = 0;
        for (long bucketCount : histogram.counts()) {
            cumulativeCount += bucketCount;
            values.add(cumulativeCount);
        }
        values.add(cumulativeCount);
        values.add(histogram.sum());
        values.add((double) histogram.createdMillis());
    }

    /** Returns the protobuf message Histogram, with both kinds of buckets. */
    static ProtobufMessage protobuf(TickHistogram histogram) {
        ProtobufMessage message =
                new ProtobufMessage().unsigned(COUNT, histogram.count()).decimal(SUM, histogram.sum());
        ProtobufMessage bucket = new ProtobufMessage();
        long[] counts = histogram.counts();
        long cumulativeCount = 0;
        for (int i = 0; i < counts.length; i++) {
            cumulativeCount += counts[i];
            bucket.clear().unsigned(BUCKET_COUNT, cumulativeCount).decimal(BUCKET_BOUND, BOUNDS[i]);
            message.message(BUCKET, bucket);
        }
        message.signed(SCHEMA, TickHistogram.SCHEMA)
                .decimal(ZERO_THRESHOLD, TickHistogram.ZERO_THRESHOLD)
                .unsigned(ZERO_COUNT, histogram.zeroCount());
        Spans spans = new Spans(message);
        histogram.nativeBuckets(spans);
        spans.endSpan();
        return message.fields(spans.deltas).timestamp(CREATED, histogram.createdMillis());
    }

    /**
     * Encodes native buckets as spans of adjacent buckets, and each count as the difference from the previous one. The
     * counts 4 at index -3 and 1 at index -1 give one span with offset -3 and length 3, and the deltas 4, -4 and 1.
     */
    private static final class Spans implements TickHistogram.Buckets {
        /** The most empty buckets in a row inside a span. So few take less space than a new span. */
        private static final int MAX_GAP_BUCKETS = 2;

        private final ProtobufMessage histogram;
        private final ProtobufMessage deltas = new ProtobufMessage();
        private int spanOffset;
        private int spanLength;
        private int nextIndex;
        private long previousCount;

        Spans(ProtobufMessage histogram) {
            this.histogram = histogram;
        }

        @Override
        public void add(int index, int count) {
            if (spanLength == 0 || index - nextIndex > MAX_GAP_BUCKETS) {
                endSpan();
                spanOffset = index - nextIndex;
                nextIndex = index;
            }
            for (; nextIndex <= index; nextIndex++, spanLength++) {
                long bucketCount = nextIndex == index ? count : 0;
                deltas.signed(POSITIVE_DELTA, bucketCount - previousCount);
                previousCount = bucketCount;
            }
        }

        void endSpan() {
            if (spanLength > 0) {
                histogram.message(
                        POSITIVE_SPAN,
                        new ProtobufMessage().signed(SPAN_OFFSET, spanOffset).unsigned(SPAN_LENGTH, spanLength));
                spanLength = 0;
            }
        }
    }
}

package io.kubepods.agent.metrics.exposition;

import io.kubepods.measure.throttling.TickHistogram;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Converts histograms with both classic and native buckets. A scraper uses those that it supports. */
final class Histograms {
    static final double[] BOUNDS = DoubleStream.concat(
                    Arrays.stream(TickHistogram.bounds()), DoubleStream.of(Double.POSITIVE_INFINITY))
            .toArray();

    private static final int COLUMNS = BOUNDS.length + 3;

    // Fields of Histogram, Bucket and BucketSpan in metrics.proto.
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

    /** The labels of the values that {@link #add} adds. */
    static EncodedLabels[] columns() {
        EncodedLabels[] columns = new EncodedLabels[COLUMNS];
        Arrays.setAll(columns, i -> i < BOUNDS.length ? EncodedLabels.bucket(BOUNDS[i]) : EncodedLabels.NONE);
        return columns;
    }

    /** Adds what the text formats have: the cumulative buckets, the count, the sum, and the time of creation in milliseconds. */
    static void add(@Nullable TickHistogram histogram, FamilyValues to) {
        if (histogram == null) {
            for (int i = 0; i < COLUMNS; i++) {
                to.add(Double.NaN);
            }
            return;
        }
        double count = 0;
        for (long each : histogram.counts()) {
            count += each;
            to.add(count);
        }
        to.add(count);
        to.add(histogram.sum());
        to.add((double) histogram.createdMillis());
    }

    static ProtobufMessage protobuf(TickHistogram histogram) {
        ProtobufMessage message =
                new ProtobufMessage().unsigned(COUNT, histogram.count()).decimal(SUM, histogram.sum());
        ProtobufMessage bucket = new ProtobufMessage();
        long[] counts = histogram.counts();
        long count = 0;
        for (int i = 0; i < counts.length; i++) {
            count += counts[i];
            message.message(BUCKET, bucket.clear().unsigned(BUCKET_COUNT, count).decimal(BUCKET_BOUND, BOUNDS[i]));
        }
        message.signed(SCHEMA, TickHistogram.SCHEMA)
                .decimal(ZERO_THRESHOLD, TickHistogram.ZERO_THRESHOLD)
                .unsigned(ZERO_COUNT, histogram.zeroCount());
        Spans spans = new Spans(message);
        histogram.nativeBuckets(spans);
        spans.endSpan();
        return message.fields(spans.deltas).timestamp(CREATED, histogram.createdMillis());
    }

    /** Encodes native buckets as runs of neighbours, and each count as the difference from the previous one. */
    private static final class Spans implements TickHistogram.Buckets {
        /** This many empty buckets take less space than a new span. */
        private static final int MAX_GAP = 2;

        private final ProtobufMessage histogram;
        private final ProtobufMessage deltas = new ProtobufMessage();
        private int offset;
        private int length;
        private int nextIndex;
        private long previous;

        Spans(ProtobufMessage histogram) {
            this.histogram = histogram;
        }

        @Override
        public void add(int index, int count) {
            if (length == 0 || index - nextIndex > MAX_GAP) {
                endSpan();
                offset = index - nextIndex;
                nextIndex = index;
            }
            for (; nextIndex <= index; nextIndex++, length++) {
                long own = nextIndex == index ? count : 0;
                deltas.signed(POSITIVE_DELTA, own - previous);
                previous = own;
            }
        }

        void endSpan() {
            if (length > 0) {
                histogram.message(
                        POSITIVE_SPAN,
                        new ProtobufMessage().signed(SPAN_OFFSET, offset).unsigned(SPAN_LENGTH, length));
                length = 0;
            }
        }
    }
}

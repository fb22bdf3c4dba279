package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.Arrays;

/** Gives each panel the highest free place, and of those the leftmost. */
final class Layout {
    static final int PAGE_WIDTH = 24;

    /** The first free line of each column of the grid. */
    private final int[] free = new int[PAGE_WIDTH];

    Layout(int top) {
        Arrays.fill(free, top);
    }

    /** Returns Grafana's gridPos. */
    Object place(Panel.Size size) {
        int x = 0;
        for (int other = 1; other + size.width() <= PAGE_WIDTH; other++) {
            if (firstFree(other, size.width()) < firstFree(x, size.width())) {
                x = other;
            }
        }
        int y = firstFree(x, size.width());
        Arrays.fill(free, x, x + size.width(), y + size.height());
        return object("x", x, "y", y, "w", size.width(), "h", size.height());
    }

    int bottom() {
        return firstFree(0, PAGE_WIDTH);
    }

    private int firstFree(int x, int width) {
        return Arrays.stream(free, x, x + width).max().orElseThrow();
    }
}

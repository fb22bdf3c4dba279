package io.kubepods.dashboards;

import static io.kubepods.dashboards.GrafanaJson.object;

import java.util.Arrays;

/**
 * Places panels on Grafana's grid. Each panel gets the highest free place, and of those the leftmost. For example,
 * panels of 6 by 3, 18 by 6 and 6 by 3 get the places (0, 0), (6, 0) and (0, 3).
 */
final class Layout {
    static final int PAGE_WIDTH = 24;

    /** The first free line of each column of the grid. */
    private final int[] firstFreeLines = new int[PAGE_WIDTH];

    Layout(int top) {
        Arrays.fill(firstFreeLines, top);
    }

    /** Reserves a place for a panel of this size, and returns the place as Grafana's gridPos. */
    Object place(Panel.Size size) {
        int x = 0;
        for (int otherX = 1; otherX + size.width() <= PAGE_WIDTH; otherX++) {
            if (firstFreeLine(otherX, size.width()) < firstFreeLine(x, size.width())) {
                x = otherX;
            }
        }
        int y = firstFreeLine(x, size.width());
        Arrays.fill(firstFreeLines, x, x + size.width(), y + size.height());
        return object("x", x, "y", y, "w", size.width(), "h", size.height());
    }

    int bottom() {
        return firstFreeLine(0, PAGE_WIDTH);
    }

    private int firstFreeLine(int x, int width) {
        return Arrays.stream(firstFreeLines, x, x + width).max().orElseThrow();
    }
}

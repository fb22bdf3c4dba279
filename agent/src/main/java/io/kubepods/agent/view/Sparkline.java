package io.kubepods.agent.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shares over time as the steps of an SVG path, each 1 wide and up to 20 high. */
record Sparkline(String path, int width, double highest) {
    static Sparkline of(List<@Nullable Double> shares) {
        double highest = 0;
        StringBuilder path = new StringBuilder("M0 20");
        for (Double each : shares) {
            double share = each == null ? 0 : each;
            highest = Math.max(highest, share);
            path.append('V').append(Math.round(20 * (1 - share))).append("h1");
        }
        return new Sparkline(path + "V20", shares.size(), highest);
    }
}

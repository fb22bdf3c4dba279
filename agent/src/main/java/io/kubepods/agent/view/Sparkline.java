package io.kubepods.agent.view;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shares over time as the steps of an SVG path, each 1 wide and up to 20 high. An unknown share leaves a gap. For
 * example, the shares 0.5 and 1 give the path {@code M0 20V10h1V0h1V20}.
 *
 * @param known the background of the known steps, which tells 0 from a gap
 */
record Sparkline(String path, String known, int width, double highest) {
    static Sparkline of(List<@Nullable Double> shares) {
        double highest = 0;
        StringBuilder path = new StringBuilder();
        StringBuilder known = new StringBuilder();
        boolean wasKnown = false;
        for (int x = 0; x <= shares.size(); x++) {
            Double share = x < shares.size() ? shares.get(x) : null;
            if (share != null && !wasKnown) {
                path.append("M" + x + " 20");
                known.append("M" + x + " 20V0");
            } else if (share == null && wasKnown) {
                path.append("V20");
                known.append("H" + x + "V20");
            }
            if (share != null) {
                highest = Math.max(highest, share);
                path.append('V').append(Math.round(20 * (1 - share))).append("h1");
            }
            wasKnown = share != null;
        }
        return new Sparkline(path.toString(), known.toString(), shares.size(), highest);
    }
}

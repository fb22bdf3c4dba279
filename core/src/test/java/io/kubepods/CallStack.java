package io.kubepods;

/** Lets a test's input fail only for one of its callers. */
public final class CallStack {
    private CallStack() {}

    /** @param method such as {@code Advisor.tick} */
    public static boolean has(String method) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        each -> (each.getClassName() + "." + each.getMethodName()).endsWith("." + method)));
    }
}

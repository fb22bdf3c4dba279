package io.kubepods.plugin.objects;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides secrets in logs and messages. It knows them by the name before them or by their form, so it misses one in free text.
 *
 * <p>It covers URLs, connection strings, JSON, YAML, Python dictionaries, headers and flags.
 */
public final class Secrets {
    private static final String HIDDEN = "***";

    /** Matches the end of a secret's name. Only the end counts, so secretName and token_file are no secrets. */
    private static final String NAME =
            "(?:pass(?:word|wd|phrase)|(?<![a-z])(?:pass|pw|auth|sig)|(?-i:Pass)|pwd|requirepass|masterauth|secret|token|credentials?|signature"
                    + "|(?:api|access|account|secret|private|signing|encryption|master|license|app|auth|subscription)[_.-]?key(?:_base)?|(?-i:_KEY)|(?<=[?&])key)";

    /** Matches a quoted value. JSON inside a string has escaped quotes, and YAML and SQL double a quote. */
    private static final String QUOTED =
            "(?:\\\\\"(?:\\\\{3}.|(?!\\\\\").)*+(?:\\\\\")?|[bu]?(?:\"(?:\\\\.|\"\"|[^\"\\n])*+\"?|'(?:\\\\.|''|[^'\\n])*+'?))";

    private static final String VALUE = "(?:" + QUOTED + "[^\\s,;)}\\]]*|\\S+)";
    private static final String QUOTE = "\\\\?[\"']?";
    private static final String ASSIGNMENT = QUOTE + "]? {0,40}(?:=>|[:=]) *+";

    /** Rejects an error message as a value. One often follows the name of what failed: "token: no such file". */
    private static final String NO_ERROR =
            "(?!(?:no|not|is|was|has|must|cannot|could|unable|failed|error|invalid|missing|required|expired|empty|unexpected|unknown"
                    + "|permission|unauthorized|forbidden|connection|context|timed|open|read|dial|get|post|parameter|unbound|the|expected|flag|signature|token|rpc|secrets?|[45]\\d\\d)(?::? |$)|(?<=: )(?:[a-z]+\\d?: |(?-i:[A-Z]+(?:_[A-Z]+)+)$))";

    /** Rejects a value that tells nothing, such as true, null or "". */
    private static final String NO_BLANK =
            "(?!(?:true|false|yes|no|null|none|nil|<nil>|undefined|'?\\W'?|\"\"|'')[,)}]*(?: |$))";

    /** Rejects a name at the end of a path, as in "/run/token: ". */
    private static final String NO_FILE = "(?!" + NAME + "(?<=/[\\w.-]{1,40}): )";

    /** Rejects a Secret's name. Controllers log it as namespace/name, or before "namespace" or "not found". */
    private static final String NO_OBJECT = "(?!(?<![\\w.-])secret" + ASSIGNMENT + QUOTE + "(?-i:[a-z][a-z0-9.-]*+)"
            + "(?:/(?-i:[a-z][a-z0-9.-]*+)(?:[\\\\\"':, ]|$)|[\"', ].{0,80}(?:namespace|not found)))";

    private static final String BASE64_LINE = "(^ *)(?-i:(?=.*[A-Z])(?=.*\\d))[a-z0-9+/]{64,76}$";

    /** The forms of secrets. In each pattern, the first group stays, and the rest of the match is hidden. */
    private static final List<Pattern> FORMS = Stream.of(
                    // URLs and connection strings. A password ends at the last @.
                    "(://[^\\s:/]{0,200}:)(?!\\d{2,5}[/\",])\\S+(?=@)",
                    "(://)[\\w-]{16,}(?=@)",
                    "((?<![\\w.-])[\\w.-]++:)[^\\s\"]\\S{0,200}(?=@(?:tcp|unix)\\()",
                    "(oracle:\\w+:\\w+/)\\S+(?=@)",
                    "(; ?(?:password|pwd) ?= ?)(?![\"'])(?:\\{(?:}}|[^}\\n])*+}|.+?(?=;[a-z ]{3,}=|$))",
                    // Headers
                    "((?:authorization|cookie)" + ASSIGNMENT + "\\[?)" + NO_ERROR + "(?:" + QUOTED + "|.+)",
                    "(\\bbearer +)(?!token\\b)\\S{8,}",
                    // A line of YAML or of the environment, and a setting anywhere
                    "(^[ -]*+[\\w.-]{0,80}?" + NO_OBJECT + NAME + "(?:: ++|=))" + NO_ERROR + NO_BLANK
                            + "(?![\"'])(?!.* [\\w.-]+=).+",
                    "(" + NO_FILE + NO_OBJECT + NAME + ASSIGNMENT + ")" + NO_ERROR + NO_BLANK + "(?!\\*{3};)" + VALUE,
                    "(" + NAME + QUOTE + ",? *" + QUOTE + "value" + ASSIGNMENT + ")" + VALUE,
                    "(<\\w{0,40}" + NAME + ">)[^<\\n]+(?=</)",
                    "(\\(b?[\"'][\\w-]{0,40}" + NAME + "[\"'], ?)" + QUOTED,
                    "(hooks\\.slack\\.com/services/)\\S+",
                    // Flags, also as items of a list
                    "((?<![\\w-])--?[\\w.-]{0,40}" + NAME + "(?: ++|[\"'], ?))(?!--)" + NO_ERROR + VALUE,
                    "(\\b(?:(?:mysql|mariadb)\\S* (?:.{0,200}? )?'?(?-i:-p)|redis-cli (?:.{0,200}? )?-a +|curl (?:.{0,200}? )?(?:-u|--user) +|(?:mongo\\w*|sqlcmd|sshpass|login) (?:.{0,200}? )?-p +))"
                            + VALUE,
                    // Redis and SQL
                    "(\\b(?:requirepass|masterauth) +)" + NO_ERROR + VALUE,
                    "(\\b(?:password|identified by) +)" + QUOTED,
                    // Keys and tokens that have a form of their own
                    "(BEGIN [A-Z ]*PRIVATE KEY-+)[^-]+",
                    BASE64_LINE,
                    "(\\b)(?-i:eyJ[\\w-]{8,}\\.[\\w.-]+|(?:gh[pousr]_|github_pat_|glpat-|xox[abp]-|sk_live_|sk-|hvs\\.|AKIA)[\\w-]{16,})")
            .map(form -> Pattern.compile(form, Pattern.CASE_INSENSITIVE | Pattern.MULTILINE))
            .toList();

    private static final Pattern SECRET_CONTINUES = Pattern.compile("(?i)" + NAME + ": [|>][+-]?$|" + BASE64_LINE);
    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)name" + ASSIGNMENT + QUOTE + "[\\w.-]{0,80}" + NAME + QUOTE + ",?$");

    private Secrets() {}

    /** Hides secrets in a log line. In YAML, indented JSON and PEM, only the previous line marks it as secret. */
    public static String hide(String line, String previous) {
        if (SECRET_CONTINUES.matcher(previous).find() && !line.contains("-----")) {
            return HIDDEN;
        }
        return hide(SECRET_NAME.matcher(previous).find() ? line.replaceFirst("(value\\W?: *).+", "$1" + HIDDEN) : line);
    }

    public static String hide(String text) {
        String result = text;
        for (Pattern form : FORMS) {
            result = form.matcher(result).replaceAll("$1" + HIDDEN);
        }
        return result;
    }
}

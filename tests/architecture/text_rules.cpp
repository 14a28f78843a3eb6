#include "architecture/text_rules.h"

#include <algorithm>
#include <array>

namespace halab::test {

namespace {

/// A group of output APIs, such as printf(), that are forbidden in a folder. The files that implement the sanitizer are
/// exempt.
struct RestrictedApi {
    std::string_view folder; ///< the folder that the rule applies to
    std::vector<std::string_view> identifiers;
    /// The path prefixes of the source files that may use the restricted identifiers.
    std::vector<std::string_view> allowedPrefixes;
    /// What to use instead, for the violation message.
    std::string_view replacement;
};

const std::vector<RestrictedApi>& restrictedApis()
{
    static const std::vector<RestrictedApi> apis{
        {"app/",
            {"printf", "fprintf", "vprintf", "vfprintf", "dprintf", "puts", "fputs", "putchar", "putc", "fputc",
                "fwrite", "perror", "std::cout", "std::cerr", "std::clog", "QTextStream", "qDebug", "qInfo", "qWarning",
                "qCritical"},
            {"app/common/terminal.cpp"}, "terminal.h"},
        {"engine/",
            {"fprintf", "vfprintf", "dprintf", "puts", "fputs", "putchar", "fwrite", "perror", "std::cout", "std::cerr",
                "std::clog", "qDebug", "qInfo", "qWarning", "qCritical"},
            {"engine/core/host/spill_buffer.cpp"}, // writes to a temporary file that only it reads
            "the trace"},
        {"app/",
            {"RichText", "AutoText", "MarkdownText", "setHtml", "setMarkdown", "insertHtml", "appendHtml", "toHtml",
                "mightBeRichText", "QTextBrowser", "QGraphicsTextItem", "aboutQt"},
            {"app/gui/kit/widgets/text/markup.cpp", "app/gui/kit/widgets/text/display_text.cpp",
                "app/gui/views/manual/manual_view."}, // shows only the installed manual
            "markup.h"},
        // It reads markup unless it is told otherwise.
        {"app/", {"QStaticText"}, {"app/gui/kit/theme/text_width.cpp"}, "drawCachedText()"},
    };
    return apis;
}

bool isAllowed(std::string_view path, const std::vector<std::string_view>& allowedPrefixes)
{
    return std::ranges::any_of(allowedPrefixes, [&](std::string_view prefix) { return path.starts_with(prefix); });
}

/// Qt functions and classes that display a text or pass it to a screen reader.
constexpr std::string_view displayCalls[] = {"setText", "setToolTip", "setWindowTitle", "setAccessibleName",
    "setAccessibleDescription", "setPlainText", "setPlaceholderText", "setStatusTip", "setWhatsThis", "setTitle",
    "setInformativeText", "setDetailedText", "showText", "drawText", "drawCachedText", "addItem", "addAction",
    "addMenu", "QLabel", "makePlainLabel", "makeSelectableLabel", "makeLineLabel", "QPushButton",
    "QMessageBox::warning", "QMessageBox::information", "QMessageBox::question", "QMessageBox::critical"};

/// Returns true if `statement` creates an action, menu or button whose label comes from neither tr() nor
/// sanitizeLabel(). Qt would treat an & in such a label as a mnemonic.
bool hasUnsanitizedLabel(std::string_view statement)
{
    static constexpr std::array<std::string_view, 4> calls{
        "addAction(", "addMenu(", "new QPushButton(", "new QAction("};
    static constexpr std::array<std::string_view, 5> safeArguments{"tr(\"\")", "sanitizeLabel(", "parent", "this", ")"};
    return std::ranges::any_of(calls, [&](std::string_view call) {
        const auto at = statement.find(call);
        if (at == std::string_view::npos)
            return false;
        auto text = statement.substr(at + call.size());
        if (text.starts_with(' ')) // the argument starts on a new line
            text.remove_prefix(1);
        return std::ranges::none_of(safeArguments, [&](std::string_view prefix) { return text.starts_with(prefix); });
    });
}

/// Files that are exempt from hasUnsanitizedLabel(). Their labels are our own texts, but come from a table or a
/// parameter instead of directly from tr().
constexpr std::string_view trustedLabelFiles[] = {"app/gui/kit/widgets/tab_strip.cpp",
    "app/gui/kit/widgets/card_widget.cpp", "app/gui/shell/menus/fault_menu.cpp",
    "app/gui/workspace/panes/time_buttons.cpp", "app/gui/shell/menus/language_menu.cpp",
    "app/gui/views/accessibility/accessibility_menu.cpp"};

void checkStatement(std::string_view path, std::string_view statement, int line, std::vector<Violation>& violations)
{
    const auto report = [&](std::string message) {
        violations.push_back({std::string(path), line, std::move(message)});
    };
    if (containsWord(statement, "fromStdString"))
        for (const auto display : displayCalls)
            if (containsWord(statement, display))
                return report(std::string(display) + " with the engine's text as it is; use sanitizeText()");
    if (hasUnsanitizedLabel(statement) && !std::ranges::contains(trustedLabelFiles, path))
        report("a menu or a button with a text that may hold a &; use sanitizeLabel()");
}

void checkDisplayCalls(std::string_view path, const std::vector<std::string>& lines, std::vector<Violation>& violations)
{
    std::string statement;
    int begin = 1, number = 0;
    for (const auto& line : lines) {
        ++number;
        for (const char c : line) {
            if (statement.empty())
                begin = number;
            if (c != ' ' || (!statement.empty() && statement.back() != ' '))
                statement += c;
            if (c == ';' || c == '{' || c == '}') {
                checkStatement(path, statement, begin, violations);
                statement.clear();
            }
        }
    }
}

std::vector<Violation> checkScript(std::string_view path, std::string_view text)
{
    std::vector<Violation> violations;
    for (const std::string_view word : {"innerHTML", "outerHTML", "insertAdjacentHTML", "document.write",
             "createContextualFragment", "DOMParser", "srcdoc", "eval", "Function"})
        if (containsWord(text, word)) {
            const auto before = text.substr(0, text.find(word));
            const auto line = 1 + static_cast<int>(std::ranges::count(before, '\n'));
            violations.push_back({std::string(path), line,
                std::string(word) + ", which reads markup or code out of a text; use textContent"});
        }
    return violations;
}

} // namespace

std::vector<Violation> checkOutputSanitizing(std::string_view path, std::string_view text)
{
    if (path.ends_with(".js"))
        return checkScript(path, text);
    std::vector<Violation> violations;
    const auto lines = codeLines(text);
    for (const auto& api : restrictedApis()) {
        if (!path.starts_with(api.folder) || isAllowed(path, api.allowedPrefixes))
            continue;
        for (std::size_t i = 0; i < lines.size(); ++i)
            for (const auto word : api.identifiers)
                if (containsWord(lines[i], word))
                    violations.push_back({std::string(path), static_cast<int>(i) + 1,
                        std::string(word) + " goes past the function for this place of output; use " +
                            std::string(api.replacement)});
    }
    if (path.starts_with("app/"))
        checkDisplayCalls(path, lines, violations);
    // These files may send HTML without including base/html.h. The nodes' web pages are static. A mail body is escaped
    // by html/template. The receiver's page is rendered by its inbox.
    const std::vector<std::string_view> escapesElsewhere{"engine/servers/alertmanager/api/assets.cpp",
        "engine/servers/prometheus/api/web_pages.cpp", "engine/servers/alertmanager/notify/mail/message.cpp",
        "engine/servers/receiver/receiver.cpp", "engine/core/host/web/static_files.cpp"};
    if (text.contains("\"text/html") && !text.contains("#include \"base/html.h\"") &&
        !isAllowed(path, escapesElsewhere))
        violations.push_back({std::string(path), 1, "sends a page without escapeHtml() at hand"});
    return violations;
}

} // namespace halab::test

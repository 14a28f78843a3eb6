#include "export/documents/markdown.h"

#include "base/display_escape.h"

#include <algorithm>

namespace halab::exports {

std::string markdownCode(std::string_view text)
{
    std::string out = escapeLineForDisplay(text);
    std::ranges::replace(out, '`', '\'');
    return "`" + out + "`";
}

std::string escapeMarkdownLine(std::string_view note)
{
    const std::string text = escapeLineForDisplay(note);
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto close = text[i] == '`' ? text.find('`', i + 1) : std::string::npos;
        if (close != std::string::npos && close > i + 1 && !out.ends_with('`')) {
            out += text.substr(i, close + 1 - i);
            i = close;
            continue;
        }
        if (std::ranges::contains(std::string_view("\\`*[<&~"), text[i]) || (text[i] == '_' && out.ends_with(' ')))
            out += '\\';
        out += text[i];
    }
    return out;
}

std::string markdownList(const std::vector<std::string>& notes)
{
    std::string out;
    for (const std::string& note : notes)
        out += "- " + escapeMarkdownLine(note) + "\n";
    return out;
}

} // namespace halab::exports

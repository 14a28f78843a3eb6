// Renders a program's flags as a manual page. The build adds what the flags do not describe: examples, files and exit
// codes.

#include "base/ascii.h"
#include "base/flags.h"

#include <algorithm>

namespace halab {

namespace {

/// Escapes the characters that roff would interpret as commands or replace with typographic ones.
std::string escapeRoff(std::string_view text)
{
    std::string out;
    for (const char c : text) {
        switch (c) {
        case '\\':
            out += "\\e";
            break;
        case '-':
            out += "\\-";
            break;
        case '\'':
            out += "\\(aq";
            break;
        case '`':
            out += "\\(ga";
            break;
        case '^':
            out += "\\(ha";
            break;
        case '~':
            out += "\\(ti";
            break;
        default:
            out += c;
        }
    }
    return out.starts_with('.') ? "\\&" + out : out;
}

} // namespace

std::string Flags::manualPage() const
{
    auto pageName = m_program; // "halab run" is described in halab-run(1)
    std::ranges::replace(pageName, ' ', '-');
    auto summary = m_about.substr(0, m_about.find(". "));
    if (summary.ends_with('.'))
        summary.pop_back();
    std::string out = ".TH " + escapeRoff(upperAscii(pageName)) +
        " 1 \"\" \"halab " HALAB_VERSION "\" \"HA Lab\"\n.SH NAME\n" + escapeRoff(pageName) + " \\- " +
        escapeRoff(summary) + "\n.SH SYNOPSIS\n.B " + escapeRoff(m_program) + "\n[\\fIflags\\fR]";
    if (m_arguments != nullptr)
        out += " [\\fI" + escapeRoff(m_argumentsName) + "\\fR...]";
    out += "\n.SH DESCRIPTION\n" + escapeRoff(m_about) + "\n.SH OPTIONS\n";
    const auto addOption = [&out](const std::string& head, std::string_view text) {
        out += ".TP\n" + head + "\n" + escapeRoff(text) + "\n";
    };
    addOption(R"(\fB\-h\fR, \fB\-\-help\fR)", "Show this help.");
    for (const auto& flag : m_flags) {
        auto head = R"(\fB\-\-)" + escapeRoff((flag.isBoolean ? "[no-]" : "") + flag.name) + "\\fR";
        if (!flag.isBoolean)
            head += "=\\fI" + escapeRoff(flag.defaultText.empty() ? upperAscii(flag.name) : flag.defaultText) + "\\fR";
        auto text = flag.help;
        for (const auto& choice : flag.choices)
            text += (&choice == &flag.choices.front() ? " One of: " : ", ") + choice;
        if (!flag.choices.empty())
            text += '.';
        if (flag.isRepeatable)
            text += " Can be repeated.";
        addOption(head, text);
    }
    if (m_arguments != nullptr)
        addOption("\\fI" + escapeRoff(m_argumentsName) + "\\fR", m_argumentsHelp);
    return out;
}

} // namespace halab

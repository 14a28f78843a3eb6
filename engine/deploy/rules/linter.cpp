#include "deploy/rules/linter.h"

#include "deploy/rules/families.h"
#include "deploy/rules/needs.h"

#include <algorithm>

namespace halab::deploy::lint {

namespace linter {

/// The lines `from` to `to` of a text, counted from 1.
std::string_view linesOf(std::string_view text, int from, int to)
{
    std::size_t begin = 0;
    for (int line = 1; line < from; ++line) {
        begin = text.find('\n', begin);
        if (begin == std::string_view::npos)
            return {};
        ++begin;
    }
    std::size_t end = begin;
    for (int line = from; line <= to && end != std::string_view::npos; ++line)
        end = text.find('\n', end + (line > from ? 1 : 0));
    return text.substr(begin, end == std::string_view::npos ? end : end - begin);
}

bool isAllowed(const Reading& reading, const Finding& finding)
{
    const auto file = reading.files.find(finding.place.file);
    if (file == reading.files.end())
        return false;
    const int line = std::max(finding.place.line, 1);
    std::string_view lines = linesOf(file->second, std::max(line - 1, 1), line);
    while (!lines.empty()) {
        const auto one = lines.substr(0, lines.find('\n'));
        if (allows(one, finding.rule))
            return true;
        lines.remove_prefix(std::min(one.size() + 1, lines.size()));
    }
    return false;
}

} // namespace linter

bool isOfLoader(const Finding& finding) { return finding.rule == keyRefused.id || finding.rule == fileRefused.id; }

bool allows(std::string_view line, std::string_view rule)
{
    constexpr std::string_view words = "halab: allow ";
    constexpr std::string_view blanks = " \t,";
    const auto at = line.find(words);
    if (at == std::string_view::npos)
        return false;
    line.remove_prefix(at + words.size());
    while (!line.empty()) {
        line.remove_prefix(std::min(line.find_first_not_of(blanks), line.size()));
        const auto name = line.substr(0, line.find_first_of(blanks));
        if (name == rule)
            return true;
        line.remove_prefix(name.size());
    }
    return false;
}

std::vector<Finding> check(const Reading& reading)
{
    const View view(reading);
    std::vector<Finding> findings;
    for (const Rule& rule : rules()) {
        Report report(rule, findings);
        if (rule.look != nullptr) // others look for it elsewhere
            rule.look(view, report);
    }
    std::erase_if(findings, [&](const Finding& finding) { return linter::isAllowed(reading, finding); });
    weigh(reading.deployment, findings);
    std::ranges::stable_sort(findings, {}, &Finding::place);
    std::ranges::stable_partition(findings, [](const Finding& finding) {
        return finding.severity == Severity::Error &&
            (isOfLoader(finding) || finding.rule == flagRefused.id || finding.rule == advertiseAddressIsAName.id);
    });
    return findings;
}

} // namespace halab::deploy::lint

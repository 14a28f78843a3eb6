#include "prometheus/config/external_labels.h"

#include "base/ascii.h"

#include <algorithm>
#include <vector>

namespace halab::prometheus {

namespace {

/// The variable name after a `$`, and the number of characters that it occupies, including any braces.
struct ShellName {
    std::string name;
    std::size_t length = 0;
};

bool isShellSpecialVariable(char c) { return std::string_view("*#$@!?-0123456789").contains(c); }

ShellName parseShellName(std::string_view text)
{
    if (text.front() == '{') {
        const auto end = text.find('}');
        if (end == std::string_view::npos)
            return {.name = {}, .length = 1}; // the brace is dropped, the rest stays
        return {.name = std::string(text.substr(1, end - 1)), .length = end + 1};
    }
    if (isShellSpecialVariable(text.front()))
        return {.name = std::string(text.substr(0, 1)), .length = 1};
    const auto end = std::ranges::find_if_not(text, isAsciiWordCharacter);
    return {.name = std::string(text.begin(), end), .length = static_cast<std::size_t>(end - text.begin())};
}

} // namespace

std::string expandVariables(std::string_view text, const std::function<std::string(const std::string&)>& valueOf)
{
    std::string out;
    while (true) {
        const auto dollar = text.find('$');
        if (dollar == std::string_view::npos || dollar + 1 == text.size())
            return out += text;
        out += text.substr(0, dollar);
        const auto [name, length] = parseShellName(text.substr(dollar + 1));
        if (!name.empty())
            out += valueOf(name);
        else if (length == 0)
            out += '$'; // no name follows, so the `$` is literal
        text.remove_prefix(dollar + 1 + length);
    }
}

model::Labels expandExternalLabels(
    const model::Labels& labels, const std::map<std::string, std::string>& environment, Tracer& trace)
{
    const auto valueOf = [&](const std::string& name) -> std::string {
        if (name == "$")
            return name;
        if (const auto found = environment.find(name); found != environment.end() && !found->second.empty())
            return found->second;
        trace.log("warn", "", "Empty environment variable", {{"name", name}});
        return {};
    };
    std::vector<model::Labels::Pair> out;
    for (const auto& [name, value] : labels) {
        out.emplace_back(name, expandVariables(value, valueOf));
        if (out.back().second != value)
            trace.log("debug", "", "External label replaced",
                {{"label", std::string(name)}, {"input", std::string(value)}, {"output", out.back().second}});
    }
    return model::Labels::from(std::move(out));
}

void warnAboutUnexpandedVariables(const model::Labels& labels, Tracer& trace)
{
    for (const auto& [name, value] : labels) {
        bool hasVariable = false;
        expandVariables(value, [&](const std::string& variable) {
            hasVariable = hasVariable || variable != "$";
            return std::string();
        });
        if (hasVariable)
            trace.log("warn", "",
                "An external label contains a variable, which is not replaced. Use "
                "--enable-feature=expand-external-labels",
                {{"label", std::string(name)}, {"value", std::string(value)}});
    }
}

} // namespace halab::prometheus

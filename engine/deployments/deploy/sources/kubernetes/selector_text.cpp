#include "deploy/sources/kubernetes/selector_text.h"

#include "base/regex.h"
#include "base/text.h"

#include <algorithm>
#include <string>

namespace halab::deploy::kubernetes {

std::optional<k8s::KubernetesSelector> parseSelectorText(std::string_view text)
{
    static const Regex syntax =
        *Regex::compile(R"(^(!?)\s*([\w./-]+)(?:\s*(==?|!=)\s*([\w.-]*)|\s+(in|notin)\s*\(([\w\s.,-]*)\))?$)");
    k8s::KubernetesSelector out{.isSet = true};
    while (!text.empty()) {
        auto end = text.find_first_of(",(");
        if (end != std::string_view::npos && text[end] == '(')
            end = text.find(',', text.find(')'));
        const std::string term = trimSpace(text.substr(0, end));
        text.remove_prefix(std::min(end, text.size() - 1) + 1);
        if (!syntax.matches(term))
            return std::nullopt;
        const std::string operation = syntax.replaceAll(term, "$3$5");
        auto& requirement = out.requirements.emplace_back();
        requirement.key = syntax.replaceAll(term, "$2");
        requirement.isNegated = term.starts_with('!') || operation == "!=" || operation == "notin";
        if (!operation.empty())
            for (const std::string& value : splitAt(syntax.replaceAll(term, "$4$6"), ','))
                requirement.values.push_back(trimSpace(value));
    }
    return out;
}

} // namespace halab::deploy::kubernetes

// Builds the PromQL matchers with which the added rules select the exported servers.

#include "base/regex.h"
#include "base/text.h"
#include "export/configuration/pair_needs.h"
#include "model/matcher.h"

namespace halab::exports {

std::string matcherForAny(const std::string& label, const std::set<std::string>& values)
{
    using Type = model::Matcher::Type;
    static const Regex special = *Regex::compile(R"([\\+*?()\[\]{}^$|])");
    const auto pattern =
        joined(values, "|", [](const std::string& value) { return special.replaceAll(value, "\\$0"); });
    const auto matcher = values.size() == 1 ? model::Matcher::make(Type::Equal, label, *values.begin())
                                            : model::Matcher::make(Type::Regex, label, pattern);
    return matcher ? matcher->toString() : label + "!=\"\""; // only an oversized pattern fails
}

std::string matchersForTargets(const std::vector<model::Labels>& targets)
{
    std::set<std::string> jobs, instances;
    for (const model::Labels& labels : targets) {
        instances.emplace(labels.get("instance"));
        if (labels.has("job"))
            jobs.emplace(labels.get("job"));
    }
    return (jobs.empty() ? "" : matcherForAny("job", jobs) + ", ") + matcherForAny("instance", instances);
}

} // namespace halab::exports

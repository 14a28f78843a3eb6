#include "check/accepted.h"

#include "base/yaml.h"
#include "check/rule.h"
#include "deploy/paths.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <utility>

namespace halab::deploy::lint {

namespace accepted {

/// Matches `path` against `pattern`, in which "*" matches any text. A folder matches everything in it.
bool matches(std::string_view pattern, std::string_view path)
{
    while (!pattern.empty() && pattern.front() != '*') {
        if (path.empty() || path.front() != pattern.front())
            return false;
        pattern.remove_prefix(1);
        path.remove_prefix(1);
    }
    if (pattern.empty())
        return path.empty() || path.front() == '/';
    for (std::size_t skipped = 0; skipped <= path.size(); ++skipped)
        if (matches(pattern.substr(1), path.substr(skipped)))
            return true;
    return false;
}

/// Returns true if `sentence` contains the complete name `node`: "alertmanager-1" does not match "alertmanager-10".
bool names(std::string_view sentence, std::string_view node)
{
    const auto isPart = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_'; };
    for (auto at = sentence.find(node); at != std::string_view::npos; at = sentence.find(node, at + 1)) {
        const auto end = at + node.size();
        if ((at == 0 || !isPart(sentence[at - 1])) && (end == sentence.size() || !isPart(sentence[end])))
            return true;
    }
    return false;
}

bool isAbout(const Finding& finding, const std::string& node, const Deployment& deployment)
{
    return names(finding.message, node) || std::ranges::any_of(deployment.servers, [&](const Server& one) {
        return one.name == node && one.place == finding.place;
    });
}

Error errorAt(const Place& place, std::string message)
{
    return {.kind = ErrorKind::InvalidInput,
        .message = std::move(message),
        .file = place.file,
        .line = place.line,
        .column = place.column};
}

/// Formats an entry as "single for alertmanager-2 in clusters/test".
std::string textOf(const Accepted& one)
{
    return one.rule + (one.node.empty() ? "" : " for " + one.node) + (one.path.empty() ? "" : " in " + one.path);
}

/// Returns true if this check would have reported the entry's finding, if it still occurred.
bool wasLookedFor(const Accepted& one, const Scope& scope)
{
    const Rule* rule = findRule(one.rule);
    if (rule == nullptr || rule->look == nullptr)
        return false; // The rule cannot be evaluated on files.
    return scope.isWhole || (!one.path.empty() && std::ranges::any_of(scope.reading.files, [&](const auto& file) {
        return matches(one.path, scope.pathOf(file.first));
    }));
}

Result<Accepted> readEntry(const yaml::Node& node, const std::string& file)
{
    yaml::Complaints complaints(file);
    yaml::Map map(node, "entry of accept", complaints);
    Accepted out;
    map.string("rule", out.rule);
    map.string("drill", out.drill);
    map.string("path", out.path);
    map.string("node", out.node);
    map.string("reason", out.reason);
    map.finish();
    out.place = placeOf(node, file);
    if (!complaints.empty())
        return tl::unexpected(complaints.all().front());
    if (out.rule.empty() && out.drill.empty())
        return tl::unexpected(errorAt(out.place,
            "rule is missing: name the rule whose findings you accept, or with drill a finding of halab drill"));
    if (!out.drill.empty() && (!out.rule.empty() || !out.node.empty()))
        return tl::unexpected(errorAt(out.place, "an entry with drill cannot have rule or node: write two entries"));
    if (out.reason.empty())
        return tl::unexpected(errorAt(out.place, "reason is missing: say why you accept " + out.rule + out.drill));
    if (!out.path.empty())
        out.path = tidyPath(out.path);
    return out;
}

} // namespace accepted

Result<std::vector<Accepted>> readAccepted(std::string_view text, const std::string& file)
{
    const auto root = yaml::load(text, file);
    HALAB_TRY(root);
    yaml::Complaints complaints(file);
    yaml::Map map(*root, "file", complaints);
    std::vector<Accepted> out;
    std::optional<Error> error;
    map.read("accept", [&](const yaml::Node& list) {
        if (list.kind != yaml::Node::Kind::Sequence && !list.isNull())
            error = accepted::errorAt(placeOf(list, file), "accept must be a list of entries with rule and reason");
        for (const yaml::Node& item : list.items) {
            auto entry = accepted::readEntry(item, file);
            if (entry)
                out.push_back(std::move(*entry));
            else if (!error)
                error = entry.error();
        }
    });
    map.finish();
    if (!complaints.empty())
        return tl::unexpected(complaints.all().front());
    if (error)
        return tl::unexpected(*error);
    return out;
}

bool isMeantBy(std::string_view pattern, std::string_view path) { return accepted::matches(pattern, path); }

Judged judge(const std::vector<Accepted>& all, std::vector<Finding> findings, const Scope& scope)
{
    Judged out;
    std::vector<bool> areUsed(all.size());
    for (Finding& finding : findings) {
        const std::string path = scope.pathOf(finding.place.file);
        bool isAccepted = false;
        for (std::size_t i = 0; i < all.size(); ++i) {
            const Accepted& one = all[i];
            if (one.rule != finding.rule || (!one.path.empty() && !accepted::matches(one.path, path)) ||
                (!one.node.empty() && !accepted::isAbout(finding, one.node, scope.reading.deployment)))
                continue;
            areUsed[i] = isAccepted = true;
        }
        (isAccepted ? out.accepted : out.findings).push_back(std::move(finding));
    }
    for (std::size_t i = 0; i < all.size(); ++i)
        if (all[i].drill.empty() && findRule(all[i].rule) == nullptr)
            out.complaints.push_back(accepted::errorAt(
                all[i].place, "there is no rule " + all[i].rule + "; halab check --explain lists all rules"));
        else if (!areUsed[i] && accepted::wasLookedFor(all[i], scope))
            out.complaints.push_back(accepted::errorAt(
                all[i].place, accepted::textOf(all[i]) + " no longer occurs, so you can remove this entry"));
    return out;
}

} // namespace halab::deploy::lint

#include "prometheus/scrape/join_labels.h"

#include "base/hash.h"

#include <algorithm>

namespace halab::prometheus {

namespace {

using Views = exposition::LabelViews;

/// The first of that name; null if there is none.
const Views::value_type* findExposed(const Views& exposed, std::string_view name)
{
    const auto at = std::lower_bound(
        exposed.begin(), exposed.end(), name, [](const auto& label, std::string_view wanted) { return label.first < wanted; });
    return at != exposed.end() && at->first == name ? &*at : nullptr;
}

/// Without empty values, which take all labels of their name with them, and of each name the first; the others go into
/// `repeated`.
Views withoutEmpty(const Views& exposed, Views& repeated)
{
    Views kept;
    kept.reserve(exposed.size());
    for (std::size_t i = 0; i < exposed.size();) {
        std::size_t end = i;
        bool hasEmpty = false;
        for (; end < exposed.size() && exposed[end].first == exposed[i].first; ++end)
            hasEmpty = hasEmpty || exposed[end].second.empty();
        if (!hasEmpty) {
            kept.push_back(exposed[i]);
            repeated.insert(repeated.end(), exposed.begin() + static_cast<std::ptrdiff_t>(i) + 1,
                exposed.begin() + static_cast<std::ptrdiff_t>(end));
        }
        i = end;
    }
    return kept;
}

void rename(Views& labels, std::vector<std::pair<std::string, std::string_view>>& conflicts)
{
    std::stable_sort(conflicts.begin(), conflicts.end(),
        [](const auto& a, const auto& b) { return a.first.size() < b.first.size(); });
    for (auto& [name, value] : conflicts) {
        const auto isTaken = [&](const std::string& wanted) {
            return std::any_of(labels.begin(), labels.end(), [&](const auto& label) { return label.first == wanted; });
        };
        do
            name.insert(0, "exported_");
        while (isTaken(name));
        labels.emplace_back(name, value);
    }
}

} // namespace

JoinedLabels joinLabels(const Views& exposed, const model::Labels& target, bool honorLabels, bool replacesOne)
{
    JoinedLabels joined;
    Views repeated;
    Views labels = withoutEmpty(exposed, repeated);
    std::vector<std::pair<std::string, std::string_view>> conflicts;
    for (const auto& [name, value] : target) {
        const auto* theirs = findExposed(exposed, name);
        if (theirs && honorLabels)
            continue;
        if (theirs && !theirs->second.empty())
            conflicts.emplace_back(name, theirs->second);
        const auto isReplaced = [wanted = std::string_view(name)](const auto& label) { return label.first == wanted; };
        std::erase_if(labels, isReplaced);
        if (!replacesOne)
            std::erase_if(repeated, isReplaced);
        labels.emplace_back(name, value);
    }
    rename(labels, conflicts);
    joined.repeated.assign(repeated.begin(), repeated.end());
    std::sort(labels.begin(), labels.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    joined.labels = model::Labels::fromSorted(labels);
    return joined;
}

std::uint64_t exposedHash(const Views& exposed)
{
    std::string bytes;
    for (const auto& [name, value] : exposed) {
        bytes.append(name).push_back('\xff');
        bytes.append(value).push_back('\xff');
    }
    return xxh64(bytes);
}

} // namespace halab::prometheus

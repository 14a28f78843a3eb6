#include "explain/contents.h"

#include <algorithm>
#include <iterator>

namespace halab::explain {

namespace contents_detail {

std::vector<std::string> keys(const std::vector<double>& hashes)
{
    std::vector<std::string> out;
    out.reserve(hashes.size());
    for (const double hash : hashes)
        out.push_back(std::to_string(hash));
    std::sort(out.begin(), out.end());
    return out;
}

/// Builds the content from the flushed alerts. Empty for releases that log no fingerprints.
Content markedContent(const Message& message)
{
    Content out;
    for (const auto& alert : message.alerts)
        if (!alert.id.empty())
            (alert.isFiring ? out.firing : out.resolved).push_back(alert.id);
    std::sort(out.firing.begin(), out.firing.end());
    std::sort(out.resolved.begin(), out.resolved.end());
    return out;
}

} // namespace contents_detail

std::pair<Content, Content> contentsOf(const Repeat& repeat)
{
    using namespace contents_detail;
    const auto& before = repeat.before;
    const auto& again = repeat.again;
    if (before.entry && again.entry && (!before.entry->firing.empty() || !before.entry->resolved.empty()))
        return {{keys(before.entry->firing), keys(before.entry->resolved)},
            {keys(again.entry->firing), keys(again.entry->resolved)}};
    return {markedContent(before), markedContent(again)};
}

/// If the previous notification is known only from its log entry, the entry can still show that all alerts were
/// resolved.
std::vector<AlertMark> firingAgain(const Repeat& repeat)
{
    const auto& before = repeat.before;
    const auto& entry = before.entry;
    const bool wasOver = before.alerts.empty() && entry && entry->firing.empty() && !entry->resolved.empty();
    std::vector<AlertMark> out;
    std::ranges::copy_if(repeat.again.alerts, std::back_inserter(out), [&](const AlertMark& alert) {
        const AlertMark resolved{.name = alert.name, .id = alert.id, .isFiring = false};
        return alert.isFiring && !alert.id.empty() && (wasOver || std::ranges::binary_search(before.alerts, resolved));
    });
    return out;
}

} // namespace halab::explain

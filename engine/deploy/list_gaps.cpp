// Lists the gaps of a deployment: those that readers recorded, and those implied by unknown values in the model.

#include "base/words.h"
#include "deploy/deployment.h"
#include "deploy/gaps.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::deploy {

namespace gaps_detail {

/// Adds gaps for the unknown facts of a server, unless a reader has already recorded a more specific one.
class Marks {
public:
    explicit Marks(const Server& server)
        : m_server(server)
        , m_gaps(server.gaps)
    {
    }

    void addUnless(bool isKnown, Aspect aspect, const Place& place, std::string text)
    {
        const auto saysMore = [&](const Gap& gap) { return gap.aspect == aspect && gap.key.empty(); };
        if (!isKnown && std::ranges::none_of(m_server.gaps, saysMore))
            m_gaps.push_back({.why = Gap::Why::Unknown, .aspect = aspect, .place = place, .text = std::move(text)});
    }

    /// Adds a gap if the value is assumed or unknown. `displayName` appears in the message, such as "--cluster.peer".
    void add(const Text& text, Aspect aspect, const std::string& key, const std::string& what)
    {
        if (text.origin() < Origin::Assumed)
            return;
        const auto said = std::ranges::find_if(m_gaps, [&](const Gap& gap) {
            return gap.aspect == aspect && gap.place == text.place &&
                (gap.key == key || (gap.key.empty() && m_server.areFlagsKnown));
        });
        if (said != m_gaps.end()) {
            said->key = key;
            return;
        }
        m_gaps.push_back({.why = text.known ? Gap::Why::Assumed : Gap::Why::Unknown,
            .aspect = aspect,
            .place = text.place,
            .text = filled(
                text.known ? Words::tr("The value of %1 is assumed.") : Words::tr("The value of %1 is not known."),
                {what}),
            .key = key});
    }

    std::vector<Gap> gaps() && { return std::move(m_gaps); }

private:
    const Server& m_server;
    std::vector<Gap> m_gaps;
};

/// Returns true for a value such as "$(POD_IP):9094". It is not a gap: the address changes at every start, and the port
/// is known.
bool isOwnAddress(const Flag& flag)
{
    const std::string& value = flag.value.value;
    return flag.name.ends_with("-address") && value.find("$(") != std::string::npos &&
        value.rfind(':') != std::string::npos &&
        value.find_first_not_of("0123456789", value.rfind(':') + 1) == std::string::npos;
}

} // namespace gaps_detail

std::vector<Gap> gapsOf(const Deployment& deployment, const Server& server)
{
    gaps_detail::Marks marks(server);
    marks.addUnless(server.areFlagsKnown, Aspect::Flags, server.place, Words::tr("Not all flags are known."));
    for (const Flag& flag : server.flags)
        if (!gaps_detail::isOwnAddress(flag))
            marks.add(flag.value, Aspect::Flags, flag.name, "--" + flag.name);
    marks.addUnless(server.prometheus.has_value() || server.alertmanager.has_value(), Aspect::Configuration,
        server.place, Words::tr("The configuration was not read."));
    if (const auto& setup = server.prometheus) {
        marks.addUnless(setup->areRulesKnown, Aspect::Rules, setup->place, Words::tr("Not all rule files were read."));
        marks.addUnless(setup->areJobsKnown, Aspect::Jobs, setup->place, Words::tr("Not all scrape jobs were read."));
    }
    for (const Resource& resource : deployment.resources)
        if (resource.name == server.resource && resource.site == server.site)
            marks.addUnless(resource.replicas.has_value(), Aspect::Replicas, resource.place,
                Words::tr("The number of replicas is not known."));
    return std::move(marks).gaps();
}

std::vector<ListedGap> gapsOf(const Deployment& deployment)
{
    std::map<Gap, std::vector<std::string>> all;
    for (const Gap& gap : deployment.gaps)
        all.try_emplace(gap);
    for (const Server& server : deployment.servers) {
        if (server.kind == Kind::Other)
            continue;
        for (const Gap& gap : gapsOf(deployment, server))
            if (auto& names = all[gap]; names.empty() || names.back() != server.name)
                names.push_back(server.name);
    }
    std::vector<ListedGap> out;
    out.reserve(all.size());
    for (auto& entry : all)
        out.push_back({.gap = entry.first, .servers = std::move(entry.second)});
    for (ListedGap& listed : out)
        listed.gap.text = redact::redactMessage(listed.gap.text);
    std::ranges::stable_sort(out, [](const ListedGap& a, const ListedGap& b) { return a.gap.place < b.gap.place; });
    return out;
}

std::string asLine(const ListedGap& listed)
{
    const Place& place = listed.gap.place;
    std::string out = place.file;
    if (!out.empty())
        out += (place.line > 0 ? ":" + std::to_string(place.line) : std::string()) + ": ";
    for (const std::string& server : listed.servers)
        out += server + (&server == &listed.servers.back() ? ": " : ", ");
    return out + listed.gap.text;
}

std::string_view keywordOf(Gap::Why why)
{
    constexpr std::array<std::string_view, 5> names{"unknown", "unreadable", "passed-over", "cut-off", "assumed"};
    return names.at(static_cast<std::size_t>(why));
}

std::string_view keywordOf(Aspect aspect)
{
    constexpr std::array<std::string_view, 13> names{"release", "flags", "environment", "configuration", "rules",
        "jobs", "replicas", "network", "storage", "placement", "state", "other", "all"};
    return names.at(static_cast<std::size_t>(aspect));
}

} // namespace halab::deploy

#include "deploy/gaps.h"

#include "deploy/deployment.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace halab::deploy {

namespace gaps_detail {

/// Adds what the model marks, unless a reader has said more about it.
class Marks {
public:
    explicit Marks(const Server& server)
        : m_server(server)
        , m_gaps(server.gaps)
    {
    }

    void addUnless(bool isKnown, Aspect aspect, const Place& place, std::string text)
    {
        if (!isKnown && std::ranges::find(m_server.gaps, aspect, &Gap::aspect) == m_server.gaps.end())
            m_gaps.push_back({.why = Gap::Why::Unknown, .aspect = aspect, .place = place, .text = std::move(text)});
    }

    void add(const Text& text, Aspect aspect, const std::string& what)
    {
        const bool isSaid = std::ranges::any_of(
            m_server.gaps, [&](const Gap& gap) { return gap.aspect == aspect && gap.place == text.place; });
        if (text.origin() < Origin::Assumed || isSaid)
            return;
        m_gaps.push_back({.why = text.known ? Gap::Why::Assumed : Gap::Why::Unknown,
            .aspect = aspect,
            .place = text.place,
            .text = what + (text.known ? " is assumed." : " is not known.")});
    }

    std::vector<Gap> gaps() && { return std::move(m_gaps); }

private:
    const Server& m_server;
    std::vector<Gap> m_gaps;
};

} // namespace gaps_detail

std::vector<Gap> gapsOf(const Deployment& deployment, const Server& server)
{
    gaps_detail::Marks marks(server);
    marks.addUnless(server.areFlagsKnown, Aspect::Flags, server.place, "Not all flags are known.");
    for (const Flag& flag : server.flags)
        marks.add(flag.value, Aspect::Flags, "The value of --" + flag.name);
    marks.addUnless(server.prometheus.has_value() || server.alertmanager.has_value(), Aspect::Configuration,
        server.place, "The configuration was not read.");
    if (const auto& setup = server.prometheus) {
        marks.addUnless(setup->areRulesKnown, Aspect::Rules, setup->place, "Not all rule files were read.");
        marks.addUnless(setup->areJobsKnown, Aspect::Jobs, setup->place, "Not all scrape jobs were read.");
    }
    for (const Resource& resource : deployment.resources)
        if (resource.name == server.resource && resource.site == server.site)
            marks.addUnless(resource.replicas.has_value(), Aspect::Replicas, resource.place,
                "The number of replicas is not known.");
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
    constexpr std::array<std::string_view, 12> names{"release", "flags", "environment", "configuration", "rules",
        "jobs", "replicas", "network", "storage", "placement", "state", "other"};
    return names.at(static_cast<std::size_t>(aspect));
}

} // namespace halab::deploy

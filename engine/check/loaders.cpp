#include "check/loaders.h"

#include "alertmanager/config/config.h"
#include "alertmanager/notify/templates.h"
#include "base/regex.h"
#include "base/release_flag.h"
#include "check/releases.h"
#include "check/server_facts.h"
#include "prometheus/agent.h"
#include "prometheus/config/config.h"
#include "prometheus/config/passing_over.h"
#include "prometheus/config/rule_file.h"

#include <algorithm>
#include <charconv>

namespace halab::deploy::lint {

namespace loaders {

constexpr char fileName[] = "FILE"; ///< stripped from messages, because findings carry their own location

int numberAt(std::string_view text)
{
    int number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

/// Parses one line of a loader's message, such as "  line 3: field x not found in type config.plain" or "4:11: group
/// "a", rule 1, …". The first line falls back to the position in `error`.
Complaint complaintOf(std::string_view line, const Error& error, bool isFirst)
{
    static const Regex inList = *Regex::compile(R"(^\s*(yaml: )?line (\d+): )");
    static const Regex inRule = *Regex::compile(R"(^(\d+:\d+: )+)");
    static const Regex ourAdvice = *Regex::compile(R"(: it is known since .*$)");
    static const Regex field = *Regex::compile(R"(^field (.*) not found in type \S+$)");
    Complaint out{.line = isFirst ? error.line : 0, .column = isFirst ? error.column : 0, .words = {}};
    if (inList.matches(line)) {
        out.line = numberAt(line.substr(line.find("line ") + 5));
        out.column = 0;
    } else if (inRule.matches(line) && numberAt(line) > 0) {
        out.line = numberAt(line);
        out.column = numberAt(line.substr(line.find(':') + 1));
    }
    out.words = ourAdvice.replaceAll(inRule.replaceAll(inList.replaceAll(line, ""), ""), "");
    if (field.matches(out.words))
        out.unknownKey = field.replaceAll(out.words, "$1");
    return out;
}

std::vector<Complaint> complaintsOf(const Status& status)
{
    constexpr std::size_t complaintsMax = 100;
    std::vector<Complaint> out;
    const std::string head = std::string(fileName) + ": ";
    std::string_view rest = status ? std::string_view() : std::string_view(status.error().message);
    while (!rest.empty() && out.size() < complaintsMax) {
        auto line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        const bool isNew = out.empty() || line.starts_with(head) || line.starts_with("  line ");
        if (line.starts_with(head))
            line.remove_prefix(head.size());
        if (line.ends_with("unmarshal errors:"))
            continue;
        if (isNew)
            out.push_back(complaintOf(line, status.error(), out.empty()));
        else
            out.back().words += " " + std::string(line);
    }
    return out;
}

template <class T> Status statusOf(const Result<T>& result)
{
    return result ? Status() : Status(tl::unexpected(result.error()));
}

/// Returns the numbers of the emulated releases of this server kind, oldest first.
std::vector<int> numbersOf(Kind kind)
{
    std::vector<int> out;
    if (kind == Kind::Prometheus)
        std::ranges::transform(prometheus::releases(), std::back_inserter(out), &prometheus::Traits::number);
    else
        std::ranges::transform(alertmanager::releases(), std::back_inserter(out), &alertmanager::Traits::minor);
    return out;
}

} // namespace loaders

Loader::Loader(const Server& server, const std::string& configuration)
    : m_server(server)
    , m_configuration(configuration)
{
    const auto all = loaders::numbersOf(server.kind);
    const auto release = server.image.empty() ? server.version : releaseOf(server);
    if (!release) {
        m_releases.assign(all.rbegin(), all.rend());
        m_mayBeNewer = true;
        return;
    }
    const auto number = 100LL * release->major + release->minor;
    const auto next = std::ranges::find_if(all, [&](int one) { return one >= number; });
    m_mayBeNewer = next == all.end();
    m_releases.push_back(m_mayBeNewer ? all.back() : *next);
    if (!m_mayBeNewer && *next != number && next != all.begin())
        m_releases.push_back(*(next - 1));
}

std::string Loader::speaker() const { return releaseText(m_releases.front()); }

std::string Loader::identity() const
{
    std::string out = m_mayBeNewer ? "+" : "";
    for (const int release : m_releases)
        out += std::to_string(release) + " ";
    for (const Text* features : m_server.flagsNamed("enable-feature"))
        out += features->value + ",";
    return out + (m_server.areFlagsKnown ? "" : "?") + (isAgent(m_server) ? "agent" : "");
}

bool Loader::hasFeature(std::string_view name) const
{
    return std::ranges::any_of(m_server.flagsNamed("enable-feature"),
        [&](const Text* features) { return features->value.find(name) != std::string::npos; });
}

Status Loader::load(const std::string& text, Loads loads, int release) const
{
    using loaders::fileName, loaders::statusOf;
    if (m_server.kind == Kind::Alertmanager) {
        using alertmanager::MatcherMode;
        const auto& traits = alertmanager::closestRelease(release);
        if (loads == Loads::Template)
            return alertmanager::Templates::check(fileName, text, traits);
        const auto mode = hasFeature("classic-mode")             ? MatcherMode::Classic
            : hasFeature("utf8-strict-mode") && traits.readsUtf8 ? MatcherMode::Utf8
                                                                 : alertmanager::matcherModeOf(traits);
        return statusOf(alertmanager::loadConfig(text, fileName, mode, traits));
    }
    const auto& traits = prometheus::closestRelease(release);
    const bool passesOver = hasFeature(prometheus::passOverFeature);
    std::vector<std::string> passedOver;
    if (loads == Loads::Configuration) {
        const auto config = passesOver ? prometheus::readConfigPassingOver(text, fileName, passedOver, traits)
                                       : prometheus::readConfig(text, fileName, traits);
        // Prometheus 3 needs --agent, and only warns about --enable-feature=agent.
        const bool runsAsAgent = traits.knows(prometheus::v3_0) ? m_server.flag("agent") != nullptr : isAgent(m_server);
        return config && runsAsAgent ? prometheus::checkAgentConfig(*config) : statusOf(config);
    }
    if (loads == Loads::Jobs) {
        const auto main = prometheus::readConfigPassingOver(m_configuration, fileName, passedOver, traits);
        return main ? statusOf(prometheus::readScrapeConfigs(text, fileName, main->global, traits, nullptr, passesOver))
                    : Status();
    }
    // If the flags are not fully known, assume that optional features are enabled.
    const bool mayHaveAny = !m_server.areFlagsKnown || m_server.isOperated ||
        !std::ranges::all_of(m_server.flagsNamed("enable-feature"), &Text::known);
    auto semantics =
        hasFeature("promql-3") && !traits.knows(prometheus::v3_0) ? promql::Semantics::v3 : *traits.semantics;
    if (m_mayBeNewer && release == m_releases.front()) // announced features need no flag in a newer release
        semantics = *prometheus::closestRelease(release + 1).semantics;
    semantics.hasExperimentalFunctions = mayHaveAny || hasFeature("promql-experimental-functions");
    semantics.calculatesDurations = semantics.calculatesDurations || mayHaveAny || hasFeature("promql-duration-expr");
    return statusOf(prometheus::readRuleFile(text, fileName, traits, semantics, loads == Loads::RuleResource));
}

std::vector<Complaint> Loader::complaintsAbout(const std::string& text, Loads loads) const
{
    auto out = loaders::complaintsOf(load(text, loads, m_releases.front()));
    for (std::size_t i = 1; i < m_releases.size() && !out.empty(); ++i) {
        // An older release may stop at a key that it does not know yet, before it reaches the same error.
        const auto others = loaders::complaintsOf(load(text, loads, m_releases[i]));
        std::erase_if(out, [&](const Complaint& one) {
            return one.unknownKey.empty()
                ? others.empty()
                : std::ranges::find(others, one.unknownKey, &Complaint::unknownKey) == others.end();
        });
    }
    return out;
}

} // namespace halab::deploy::lint

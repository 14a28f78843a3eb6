#include "lint/files/loaders.h"

#include "alertmanager/config/config.h"
#include "alertmanager/notify/templates.h"
#include "base/regex.h"
#include "base/release_flag.h"
#include "deploy/upstream_releases.h"
#include "lint/releases.h"
#include "lint/server_facts.h"
#include "prometheus/agent.h"
#include "prometheus/config/config.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/config/skip_unsupported.h"

#include <algorithm>
#include <charconv>

namespace halab::lint {

namespace {

/// The dummy file name passed to the configuration loaders. It is stripped from their messages, because findings carry
/// their own location.
constexpr char placeholderFileName[] = "FILE";

int parseLeadingNumber(std::string_view text)
{
    int number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

/// Parses one line of a configuration loader's error message. If `isFirst` is true and the line has no position, uses
/// the position in `error`. Examples:
/// line 3: field x not found in type config.plain
/// 4:11: group "a", rule 1, …
LoaderError parseLoaderError(std::string_view line, const Error& error, bool isFirst)
{
    static const Regex yamlLinePrefix = *Regex::compile(R"(^\s*(yaml: )?line (\d+): )");
    static const Regex rulePositionPrefix = *Regex::compile(R"(^(\d+:\d+: )+)");
    static const Regex releaseHintSuffix = *Regex::compile(R"(: it is known since .*$)");
    static const Regex field = *Regex::compile(R"(^field (.*) not found in type \S+$)");
    LoaderError out{.line = isFirst ? error.line : 0, .column = isFirst ? error.column : 0, .message = {}};
    if (yamlLinePrefix.matches(line)) {
        out.line = parseLeadingNumber(line.substr(line.find("line ") + 5));
        out.column = 0;
    } else if (rulePositionPrefix.matches(line) && parseLeadingNumber(line) > 0) {
        out.line = parseLeadingNumber(line);
        out.column = parseLeadingNumber(line.substr(line.find(':') + 1));
    }
    out.message =
        releaseHintSuffix.replaceAll(rulePositionPrefix.replaceAll(yamlLinePrefix.replaceAll(line, ""), ""), "");
    if (field.matches(out.message))
        out.unknownKey = field.replaceAll(out.message, "$1");
    return out;
}

std::vector<LoaderError> parseLoaderErrors(const Status& status)
{
    constexpr std::size_t errorsMax = 100;
    std::vector<LoaderError> out;
    const std::string prefix = std::string(placeholderFileName) + ": ";
    std::string_view rest = status ? std::string_view() : std::string_view(status.error().message);
    while (!rest.empty() && out.size() < errorsMax) {
        auto line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        const bool isNew = out.empty() || line.starts_with(prefix) || line.starts_with("  line ");
        if (line.starts_with(prefix))
            line.remove_prefix(prefix.size());
        if (line.ends_with("unmarshal errors:"))
            continue;
        if (isNew)
            out.push_back(parseLoaderError(line, status.error(), out.empty()));
        else
            out.back().message += " " + std::string(line);
    }
    return out;
}

template <class T> Status statusOf(const Result<T>& result)
{
    return result ? Status() : Status(std::unexpected(result.error()));
}

/// Returns the numbers of the emulated releases of this server kind, oldest first.
std::vector<int> emulatedReleaseNumbers(deploy::ServerKind kind)
{
    std::vector<int> out;
    if (kind == deploy::ServerKind::Prometheus)
        std::ranges::transform(prometheus::releases(), std::back_inserter(out), &prometheus::Traits::number);
    else
        std::ranges::transform(alertmanager::releases(), std::back_inserter(out), &alertmanager::Traits::minor);
    return out;
}

} // namespace

ServerFileValidator::ServerFileValidator(const deploy::DeployedServer& server, const std::string& mainConfigText)
    : m_server(server)
    , m_mainConfigText(mainConfigText)
{
    const auto emulated = emulatedReleaseNumbers(server.kind);
    const auto release = server.image.empty() ? server.version : releaseOf(server);
    if (!release) {
        m_releases.assign(emulated.rbegin(), emulated.rend());
        m_mayBeNewer = true;
        return;
    }
    const auto number = 100LL * release->major + release->minor;
    const auto next = std::ranges::find_if(emulated, [&](int candidate) { return candidate >= number; });
    m_mayBeNewer = next == emulated.end();
    m_releases.push_back(m_mayBeNewer ? emulated.back() : *next);
    if (!m_mayBeNewer && *next != number && next != emulated.begin())
        m_releases.push_back(*(next - 1));
}

std::string ServerFileValidator::primaryReleaseText() const { return releaseText(m_releases.front()); }

std::string ServerFileValidator::cacheKey() const
{
    std::string out = m_mayBeNewer ? "+" : "";
    if (const auto version = findNewerRelease(m_server))
        out += deploy::formatImageTag(*version);
    for (const int release : m_releases)
        out += std::to_string(release) + " ";
    for (const deploy::SourceValue* features : m_server.flagsNamed("enable-feature"))
        out += features->value + ",";
    return out + (m_server.areFlagsKnown ? "" : "?") + (isAgent(m_server) ? "agent" : "");
}

bool ServerFileValidator::hasFeature(std::string_view name) const
{
    return std::ranges::any_of(m_server.flagsNamed("enable-feature"),
        [&](const deploy::SourceValue* features) { return features->value.contains(name); });
}

Status ServerFileValidator::load(const std::string& text, ValidatedFileKind fileKind, int release) const
{
    if (m_server.kind == deploy::ServerKind::Alertmanager) {
        using alertmanager::MatcherMode;
        auto traits = alertmanager::closestRelease(release);
        if (m_mayBeNewer && release == m_releases.front()) // accepts announced values, but still reports unknown keys
            traits.minor = deploy::newestPublishedVersion(m_server.kind).minor;
        if (fileKind == ValidatedFileKind::Template)
            return alertmanager::Templates::check(placeholderFileName, text, traits);
        const auto mode = hasFeature("classic-mode")                ? MatcherMode::Classic
            : hasFeature("utf8-strict-mode") && traits.supportsUtf8 ? MatcherMode::Utf8
                                                                    : alertmanager::matcherModeOf(traits);
        return statusOf(alertmanager::loadConfig(text, placeholderFileName, mode, traits));
    }
    const auto& traits = prometheus::closestRelease(release);
    const bool skipsUnsupported = hasFeature(prometheus::skipUnsupportedFeature);
    std::vector<std::string> skipped;
    if (fileKind == ValidatedFileKind::Configuration) {
        const auto config = skipsUnsupported
            ? prometheus::readConfigSkippingUnsupported(text, placeholderFileName, skipped, traits)
            : prometheus::readConfig(text, placeholderFileName, traits);
        // Prometheus 3 needs --agent, and only warns about --enable-feature=agent.
        const bool runsAsAgent =
            traits.isAtLeast(prometheus::v3_0) ? m_server.flag("agent") != nullptr : isAgent(m_server);
        return config && runsAsAgent ? prometheus::checkAgentConfig(*config) : statusOf(config);
    }
    if (fileKind == ValidatedFileKind::ScrapeConfigs) {
        const auto main =
            prometheus::readConfigSkippingUnsupported(m_mainConfigText, placeholderFileName, skipped, traits);
        return main ? statusOf(prometheus::readScrapeConfigs(
                          text, placeholderFileName, main->global, traits, nullptr, skipsUnsupported))
                    : Status();
    }
    // If the flags are not fully known, assume that optional features are enabled.
    const bool mayHaveAnyFeature = !m_server.areFlagsKnown || m_server.isOperatorManaged ||
        !std::ranges::all_of(m_server.flagsNamed("enable-feature"), &deploy::SourceValue::known);
    auto semantics =
        hasFeature("promql-3") && !traits.isAtLeast(prometheus::v3_0) ? promql::Semantics::v3 : *traits.semantics;
    if (m_mayBeNewer && release == m_releases.front()) // announced features need no flag in a newer release
        semantics = *prometheus::closestRelease(release + 1).semantics;
    semantics.hasExperimentalFunctions = mayHaveAnyFeature || hasFeature("promql-experimental-functions");
    semantics.allowsDurationExpressions =
        semantics.allowsDurationExpressions || mayHaveAnyFeature || hasFeature("promql-duration-expr");
    return statusOf(prometheus::readRuleFile(
        text, placeholderFileName, traits, semantics, fileKind == ValidatedFileKind::RuleResource));
}

std::vector<LoaderError> ServerFileValidator::validate(const std::string& text, ValidatedFileKind fileKind) const
{
    auto out = parseLoaderErrors(load(text, fileKind, m_releases.front()));
    for (std::size_t i = 1; i < m_releases.size() && !out.empty(); ++i) {
        // An older release may stop at a key that it does not know yet, before it reaches the same error.
        const auto olderErrors = parseLoaderErrors(load(text, fileKind, m_releases[i]));
        std::erase_if(out, [&](const LoaderError& error) {
            return error.unknownKey.empty()
                ? olderErrors.empty()
                : !std::ranges::contains(olderErrors, error.unknownKey, &LoaderError::unknownKey);
        });
    }
    return out;
}

} // namespace halab::lint

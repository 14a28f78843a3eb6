#include "lint/files/unchecked_settings.h"

#include "base/i18n.h"
#include "base/text.h"
#include "lint/releases.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace halab::lint {

std::vector<deploy::Gap> findUncheckedSettings(
    const deploy::DeployedServer& server, const std::vector<FileRejection>& rejections)
{
    using deploy::AlertingImpact;
    std::vector<deploy::Gap> out;
    // The text has no value, which may be secret.
    const auto add = [&](const SourceLocation& location, const std::string& setting, AlertingImpact impact) {
        out.push_back({.reason = deploy::Gap::Reason::Skipped,
            .location = location,
            .text = formatText(
                I18n::tr("HA Lab does not know this use of %1, which %2 may accept."), {setting, releaseName(server)}),
            .key = setting,
            .impact = impact});
    };
    for (const deploy::ServerFlag& flag : server.flags)
        if (isFlagUnchecked(server, flag))
            add(flag.value.location, "--" + flag.name, AlertingImpact::None); // the conversion to a node weighs flags
    for (const FileRejection& rejection : rejections) {
        if (rejection.uncertainty != FileRejection::Uncertainty::NotEmulated ||
            (rejection.server != &server && !std::ranges::contains(rejection.otherServers, &server)))
            continue;
        // A simulation runs without the setting. Only a new option can be expected to leave the alerts on their way.
        const bool isOption = rejection.isKeyError && !rejection.key.ends_with("_configs");
        add(rejection.location, rejection.key.empty() ? rejection.location.file : rejection.key,
            isOption ? AlertingImpact::None : AlertingImpact::Delivery);
    }
    return out;
}

std::vector<deploy::Gap> findUncheckedSettings(const deploy::Deployment& deployment)
{
    const bool hasNewerRelease = std::ranges::any_of(
        deployment.servers, [](const deploy::DeployedServer& server) { return findNewerRelease(server).has_value(); });
    const auto rejections = hasNewerRelease ? findFileRejections(deployment) : std::vector<FileRejection>();
    std::vector<deploy::Gap> out;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != deploy::ServerKind::Other)
            std::ranges::move(findUncheckedSettings(server, rejections), std::back_inserter(out));
    return out;
}

std::string summarizeUncheckedSettings(const std::vector<deploy::Gap>& gaps)
{
    std::set<std::string> settings;
    for (const deploy::Gap& gap : gaps)
        settings.insert(gap.key);
    return settings.empty()
        ? std::string()
        : formatText(I18n::tr("Your release is newer than HA Lab, so these settings are not checked: %1."),
              {joined(settings)});
}

} // namespace halab::lint

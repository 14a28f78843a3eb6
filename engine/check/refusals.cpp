// Lint rules for flags, files and API versions that the deployed release rejects, so that a server does not start or
// alerts are lost.

#include "base/words.h"
#include "check/families.h"
#include "check/releases.h"
#include "check/server_facts.h"
#include "deploy/setups.h"

#include <algorithm>

namespace halab::deploy::lint {

namespace refusals {

void lookForFlags(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers)
        for (const Flag& flag : server.flags)
            if (const auto reason = refusalOf(server, flag); !reason.empty())
                report.add({&server}, flag.value.place,
                    filled(Words::tr("%1 does not start, because %2 refuses the flag %3. %4"),
                        {server.name, releaseName(server), (flag.hasOneDash ? "-" : "--") + flag.name, reason}));
}

void tell(const Refusal& refusal, Report& report)
{
    using Doubt = Refusal::Doubt;
    const Server& server = *refusal.server;
    const std::string release = releaseName(server), program = kindName(server.kind, 1);
    const auto add = [&](const std::string& message) -> Finding& {
        return report.add({&server}, refusal.place, message);
    };
    if (refusal.doubt == Doubt::Placeholder) {
        Finding& finding =
            add(filled(Words::tr("This looks like a placeholder. If nothing fills it in, %1 refuses it: %2"),
                {program, refusal.words}));
        finding.severity = Severity::Hint;
        finding.fix = Words::tr("Check the file after it is filled in. For a secret, use the key that ends in _file.");
    } else if (refusal.doubt == Doubt::LaterRelease) {
        Finding& finding = add(filled(Words::tr("%1 %2, the newest release that HA Lab knows, refuses this: %3"),
            {program, refusal.speaker, refusal.words}));
        finding.severity = Severity::Hint;
        finding.fix = Words::tr("Check the spelling. A later release may accept it.");
    } else if (refusal.doubt == Doubt::AddedLater) {
        add(filled(Words::tr("Unless a script or further values change this file, %1 refuses it: %2"),
                {release, refusal.words}))
            .severity = Severity::Warning;
    } else if (refusal.isOfResource) {
        add(filled(Words::tr("%1 gets none of the rules of this resource, because %2 refuses them: %3"),
            {server.name, release, refusal.words}));
    } else {
        Finding& finding = add(filled(Words::tr("%1 does not start, because %2 refuses its configuration: %3"),
            {server.name, release, refusal.words}));
        if (server.isOperated && refusal.words.starts_with("undefined receiver \"null\""))
            finding.fix = Words::tr("Add a receiver with name: \"null\". Helm replaces the chart's list of receivers, "
                                    "but keeps its route for Watchdog.");
    }
}

void lookForKeys(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers)
        if (const File* file = server.kind == Kind::Other ? nullptr : configurationFile(server))
            for (const LaterKey& later : laterReceivers(server, file->document))
                report.add({&server}, later.key.place,
                    filled(Words::tr("%1 does not start, because %2 refuses the key %3. %4"),
                        {server.name, releaseName(server), later.key.value,
                            filled(Words::tr("It was added in %1."), {later.since})}));
    for (const Refusal& refusal : view.refusals())
        if (refusal.isAboutKeys)
            tell(refusal, report);
}

void lookForFiles(const View& view, Report& report)
{
    for (const Refusal& refusal : view.refusals()) {
        const bool hasOwnRule = refusal.words.ends_with("but got v1") && releaseOf(*refusal.server);
        if (!refusal.isAboutKeys && !hasOwnRule)
            tell(refusal, report);
    }
}

constexpr Version v1Until{.major = 0, .minor = 27}, v2Since{.major = 0, .minor = 16};

/// Returns true if the Alertmanager's release has removed this API version or does not have it yet.
bool refusesApi(const Server& member, std::string_view version)
{
    const auto release = releaseOf(member);
    return release && (version == "v1" ? *release >= v1Until : *release < v2Since);
}

void lookForApi(const View& view, Report& report)
{
    for (const Server& server : view.deployment().servers) {
        const auto release = releaseOf(server);
        const bool isThree = release && release->major >= 3;
        if (!server.prometheus)
            continue;
        for (const AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
            const Text& written = entry.apiVersion;
            if (!written.known || (written.value.empty() && !isThree))
                continue;
            if (written.value == "v1" && isThree) {
                report.add({&server}, written.place,
                    filled(Words::tr("%1 does not start, because %2 no longer supports api_version: v1."),
                        {server.name, releaseName(server)}));
                continue;
            }
            for (const Text& target : entry.targets.fixed)
                for (const Server* member : view.reach(server, target, Kind::Alertmanager).servers)
                    if (member->kind == Kind::Alertmanager && refusesApi(*member, written.value))
                        report.add({&server, member}, written.value.empty() ? target.place : written.place,
                            filled(Words::tr("%1 refuses every alert of %2, because %3 has no API %4."),
                                {member->name, server.name, releaseName(*member),
                                    (written.value.empty() ? "v2" : written.value)}));
        }
    }
}

} // namespace refusals

const Rule flagRefused{
    .id = "flag-refused",
    .severity = Severity::Error,
    .found = "A server is started with a flag that its release does not know. The release is that of the image. Flags "
             "of one's own images and of wrappers are not checked.",
    .happens = "The program ends at once with the error \"unknown long flag\", and the container restarts for ever.",
    .isMeasured = true,
    .fix = Words::marked("Remove the flag, or run a release that knows it."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/migration/ "
                "https://github.com/prometheus/alertmanager/releases",
    .look = refusals::lookForFlags,
};

const Rule keyRefused{
    .id = "key-refused",
    .severity = Severity::Error,
    .found = "A configuration file has a key that the release of its server does not know, or keys that exclude each "
             "other. If the release may be newer than all that HA Lab knows, an unknown key is a hint.",
    .happens =
        "The server does not start, with the error \"field … not found in type\". A running server keeps its old "
        "configuration at a reload.",
    .isMeasured = true,
    .fix = Words::marked("Correct the key, or remove it."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/configuration/configuration/ "
                "https://prometheus.io/docs/alerting/latest/configuration/",
    .look = refusals::lookForKeys,
};

const Rule fileRefused{
    .id = "file-refused",
    .severity = Severity::Error,
    .found = "A server refuses its configuration, a rule file or a template. HA Lab reads each file as the release of "
             "the server does, and reports its words. A value that looks like a placeholder is a hint.",
    .happens =
        "The server does not start. A running server keeps its old files at a reload, and fails at its next restart.",
    .isMeasured = true,
    .fix = Words::marked("Correct the file. promtool check config and amtool check-config report the same."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/configuration/configuration/ "
                "https://prometheus.io/docs/alerting/latest/configuration/",
    .look = refusals::lookForFiles,
};

const Rule alertApiRefused{
    .id = "alert-api-refused",
    .severity = Severity::Error,
    .found = "Prometheus sends its alerts to an API that the release of Alertmanager does not have. Alertmanager 0.27 "
             "removed v1, and 0.16 brought v2. Prometheus 3 only speaks v2.",
    .happens = "Alertmanager answers every alert with 410 or 404, and the alert is lost. Prometheus 3 does not start "
               "with api_version: v1.",
    .isMeasured = true,
    .fix = Words::marked("Remove api_version from prometheus.yml. If Alertmanager is older than 0.16, update it."),
    .evidence = "https://github.com/prometheus/alertmanager/releases/tag/v0.27.0 "
                "https://prometheus.io/docs/prometheus/latest/migration/",
    .look = refusals::lookForApi,
};

} // namespace halab::deploy::lint

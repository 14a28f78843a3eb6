// Lint rules for flags, files and API versions that the deployed release rejects, so that a server does not start or
// alerts are lost.

#include "base/i18n.h"
#include "deploy/setups.h"
#include "lint/finding_message.h"
#include "lint/releases.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"

#include <algorithm>
#include <map>

namespace halab::lint {

namespace {

/// Collects why servers do not start. Servers with the same reason at the same place share one finding.
class StartFailures {
public:
    /// `reason` continues the sentence "… does not start, because".
    void add(
        const deploy::DeployedServer& server, const SourceLocation& location, std::string reason, std::string fix = {})
    {
        auto& failure = m_failures.try_emplace(location, Failure{std::move(reason), std::move(fix)}).first->second;
        if (!std::ranges::contains(failure.servers, &server))
            failure.servers.push_back(&server);
    }

    void report(RuleReporter& reporter) const
    {
        for (const auto& [location, failure] : m_failures) {
            FindingMessage names(formatServerNames(failure.servers));
            for (const deploy::DeployedServer* server : failure.servers)
                names.subjects.push_back(server->name);
            CheckFinding& finding = reporter.add(failure.servers, location,
                formatMessage(failure.servers.size() == 1 ? I18n::tr("%1 does not start, because %2")
                                                          : I18n::tr("%1 do not start, because %2"),
                    names, failure.reason));
            if (!failure.fix.empty())
                finding.fix = failure.fix;
        }
    }

private:
    struct Failure {
        std::string reason, fix;
        std::vector<const deploy::DeployedServer*> servers = {};
    };

    std::map<SourceLocation, Failure> m_failures;
};

void checkFlagRejected(const DeploymentView& view, RuleReporter& report)
{
    std::map<std::string, StartFailures> failuresByFlag; // several flags may be in one string
    for (const deploy::DeployedServer& server : view.deployment().servers)
        for (const deploy::ServerFlag& flag : server.flags)
            if (const auto reason = flagRejectionReason(server, flag); !reason.empty())
                failuresByFlag[flag.name].add(server, flag.value.location,
                    formatText(I18n::tr("%1 refuses the flag %2. %3", "after “because”"),
                        {releaseName(server), (flag.hasOneDash ? "-" : "--") + flag.name, reason}));
    for (const auto& [name, failures] : failuresByFlag)
        failures.report(report);
}

void reportFileRejection(const FileRejection& rejection, StartFailures& failures, RuleReporter& report)
{
    using Uncertainty = FileRejection::Uncertainty;
    if (rejection.uncertainty == Uncertainty::NotEmulated)
        return;
    const deploy::DeployedServer& server = *rejection.server;
    const std::string release = releaseName(server), program = kindName(server.kind, 1);
    const auto add = [&](const FindingMessage& message) -> CheckFinding& {
        return report.add({&server}, rejection.location, message);
    };
    if (rejection.uncertainty == Uncertainty::Placeholder) {
        CheckFinding& finding =
            add(formatText(I18n::tr("This looks like a placeholder. If nothing fills it in, %1 refuses it: %2"),
                {program, rejection.message}));
        finding.severity = Severity::Hint;
        finding.fix = I18n::tr("Check the file after it is filled in. For a secret, use the key that ends in _file.");
    } else if (rejection.uncertainty == Uncertainty::LaterRelease) {
        CheckFinding& finding =
            add(formatText(I18n::tr("%1 %2, the newest release that HA Lab simulates, refuses this: %3"),
                {program, rejection.release, rejection.message}));
        finding.severity = Severity::Hint;
        finding.fix = I18n::tr("Check the spelling. A later release may accept it.");
    } else if (rejection.uncertainty == Uncertainty::CompletedAtDeployment) {
        add(formatText(I18n::tr("Unless a script or further values change this file, %1 refuses it: %2"),
                {release, rejection.message}))
            .severity = Severity::Warning;
    } else if (rejection.isInRuleResource) {
        add(formatMessage(I18n::tr("%1 gets none of the rules of this resource, because %2 refuses them: %3"),
            asSubject(server.name), release, rejection.message));
    } else {
        const bool lacksNullReceiver =
            server.isOperatorManaged && rejection.message.starts_with("undefined receiver \"null\"");
        failures.add(server, rejection.location,
            formatText(I18n::tr("%1 refuses the configuration: %2", "after “because”"), {release, rejection.message}),
            lacksNullReceiver ? I18n::tr("Add a receiver with name: \"null\". Helm replaces the chart's list of "
                                         "receivers, but keeps its route for Watchdog.")
                              : std::string());
        for (const deploy::DeployedServer* other : rejection.otherServers)
            failures.add(*other, rejection.location, {});
    }
}

void checkConfigKeyRejected(const DeploymentView& view, RuleReporter& report)
{
    StartFailures failures;
    for (const deploy::DeployedServer& server : view.deployment().servers)
        if (const deploy::ServerFile* file =
                server.kind == deploy::ServerKind::Other ? nullptr : deploy::configurationFile(server))
            for (const UnsupportedKey& unsupported : findUnsupportedIntegrations(server, file->document))
                failures.add(server, unsupported.key.location,
                    formatText(I18n::tr("%1 refuses the key %2. It was added in %3.", "after “because”"),
                        {releaseName(server), unsupported.key.value, unsupported.addedInRelease}));
    for (const FileRejection& rejection : view.fileRejections())
        if (rejection.isKeyError)
            reportFileRejection(rejection, failures, report);
    failures.report(report);
}

void checkFileRejected(const DeploymentView& view, RuleReporter& report)
{
    StartFailures failures;
    for (const FileRejection& rejection : view.fileRejections()) {
        const bool hasOwnRule = rejection.message.ends_with("but got v1") && releaseOf(*rejection.server);
        if (!rejection.isKeyError && !hasOwnRule)
            reportFileRejection(rejection, failures, report);
    }
    failures.report(report);
}

constexpr deploy::Version apiV1RemovedIn{.major = 0, .minor = 27}, apiV2AddedIn{.major = 0, .minor = 16};

/// Returns true if the Alertmanager's release has removed this API version or does not have it yet.
bool lacksApiVersion(const deploy::DeployedServer& member, std::string_view version)
{
    const auto release = releaseOf(member);
    return release && (version == "v1" ? *release >= apiV1RemovedIn : *release < apiV2AddedIn);
}

void checkAlertApiVersion(const DeploymentView& view, RuleReporter& report)
{
    for (const deploy::DeployedServer& server : view.deployment().servers) {
        const auto release = releaseOf(server);
        const bool isPrometheus3 = release && release->major >= 3;
        if (!server.prometheus)
            continue;
        for (const deploy::AlertmanagerTargets& entry : server.prometheus->alertmanagers) {
            const deploy::SourceValue& apiVersion = entry.apiVersion;
            if (!apiVersion.known || (apiVersion.value.empty() && !isPrometheus3))
                continue;
            if (apiVersion.value == "v1" && isPrometheus3) {
                report.add({&server}, apiVersion.location,
                    formatMessage(I18n::tr("%1 does not start, because %2 no longer supports api_version: v1."),
                        asSubject(server.name), releaseName(server)));
                continue;
            }
            for (const deploy::SourceValue& target : entry.targets.staticTargets)
                for (const deploy::DeployedServer* member :
                    view.resolveAddress(server, target, deploy::ServerKind::Alertmanager).servers)
                    if (member->kind == deploy::ServerKind::Alertmanager && lacksApiVersion(*member, apiVersion.value))
                        report.add({&server, member}, apiVersion.value.empty() ? target.location : apiVersion.location,
                            formatMessage(I18n::tr("%1 refuses every alert of %2, because %3 has no API %4."),
                                asSubject(member->name), asSubject(server.name), releaseName(*member),
                                (apiVersion.value.empty() ? "v2" : apiVersion.value)));
        }
    }
}

} // namespace

const LintRule flagRejected{
    .id = "flag-refused",
    .severity = Severity::Error,
    .description =
        "A server is started with a flag that its release does not know. The release is that of the image. Flags "
        "of one's own images and of wrappers are not checked.",
    .consequence =
        "The program ends at once with the error \"unknown long flag\", and the container restarts for ever.",
    .isMeasured = true,
    .fix = I18n::trNoop("Correct the flag or its value, remove it, or run a release that accepts it."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/migration/ "
                "https://github.com/prometheus/alertmanager/releases",
    .requirements =
        RuleRequirements({needs::both(deploy::ServerAspect::Flags), needs::both(deploy::ServerAspect::Release)}),
    .check = checkFlagRejected,
    .preventsStart = true,
    .isMaskedByLab = true,
    .lossHeadline = I18n::trNoop("A server does not start. The other results assume that it does."),
};

const LintRule configKeyRejected{
    .id = "key-refused",
    .severity = Severity::Error,
    .description =
        "A configuration file has a key that the release of its server does not know, or keys that exclude each "
        "other. If the release may be newer than all that HA Lab knows, an unknown key is no error.",
    .consequence =
        "The server does not start, with the error \"field … not found in type\". A running server keeps its old "
        "configuration at a reload.",
    .isMeasured = true,
    .fix = I18n::trNoop("Correct the key, or remove it."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/configuration/configuration/ "
                "https://prometheus.io/docs/alerting/latest/configuration/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Configuration),
        needs::both(deploy::ServerAspect::Release, "loader"), needs::ruleFiles}),
    .check = checkConfigKeyRejected,
    .preventsStart = true,
    .isMaskedByLab = true,
    .lossHeadline = I18n::trNoop("A server does not start. The other results assume that it does."),
};

const LintRule fileRejected{
    .id = "file-refused",
    .severity = Severity::Error,
    .description =
        "A server refuses its configuration, a rule file or a template. HA Lab reads each file as the release of "
        "the server does, and reports its words. A value that looks like a placeholder is a hint.",
    .consequence =
        "The server does not start. A running server keeps its old files at a reload, and fails at its next restart.",
    .isMeasured = true,
    .fix = I18n::trNoop("Correct the file. promtool check config and amtool check-config report the same."),
    .evidence = "https://prometheus.io/docs/prometheus/latest/configuration/configuration/ "
                "https://prometheus.io/docs/alerting/latest/configuration/",
    .requirements = RuleRequirements({needs::both(deploy::ServerAspect::Configuration),
        needs::both(deploy::ServerAspect::Release, "loader"), needs::ruleFiles}),
    .check = checkFileRejected,
    .preventsStart = true,
    .lossHeadline = I18n::trNoop("A file is not loaded."),
};

const LintRule alertApiVersionRejected{
    .id = "alert-api-refused",
    .severity = Severity::Error,
    .description =
        "Prometheus sends its alerts to an API that the release of Alertmanager does not have. Alertmanager 0.27 "
        "removed v1, and 0.16 brought v2. Prometheus 3 only speaks v2.",
    .consequence =
        "Alertmanager answers every alert with 410 or 404, and the alert is lost. Prometheus 3 does not start "
        "with api_version: v1.",
    .isMeasured = true,
    .fix = I18n::trNoop("Remove api_version from prometheus.yml. If Alertmanager is older than 0.16, update it."),
    .evidence = "https://github.com/prometheus/alertmanager/releases/tag/v0.27.0 "
                "https://prometheus.io/docs/prometheus/latest/migration/",
    .requirements = RuleRequirements({needs::alertingSection, needs::both(deploy::ServerAspect::Release)}),
    .check = checkAlertApiVersion,
    .isMaskedByLab = true,
    .lossHeadline = I18n::trNoop("An Alertmanager refuses the alerts. The other results assume that it takes them."),
};

} // namespace halab::lint

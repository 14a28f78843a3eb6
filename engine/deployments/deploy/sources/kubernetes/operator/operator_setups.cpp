// Builds the PrometheusSetup of an operator-managed Prometheus from the resources that the operator would turn into its
// configuration.

#include "base/ascii.h"
#include "base/edit/yaml_nodes.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/fields/tables.h"
#include "deploy/sources/kubernetes/operator/monitor_targets.h"
#include "deploy/sources/kubernetes/operator/operator.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <iterator>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the Secret entry named by a {name: SECRET, key: KEY} reference. Returns std::nullopt if the entry is
/// unavailable or is not valid YAML.
std::optional<SourceDocument> readSecretKey(
    const ClusterContext& site, const Manifest& owner, const yaml::Node* reference)
{
    const auto* secret = site.cluster.find("Secret", owner.nameSpace, memberText(reference, "name"));
    if (secret == nullptr)
        return std::nullopt;
    auto files = filesOf(*secret);
    const auto file = files.find(memberText(reference, "key"));
    return file == files.end() || !file->second.root ? std::nullopt : std::optional(std::move(file->second));
}

/// Sets the external labels of `pod`, and the relabelling that drops the replica label from alerts.
void setExternalLabels(const Manifest& manifest, const yaml::Node* spec, const std::string& pod, PrometheusSetup& setup)
{
    const std::string& file = manifest.location.file;
    const auto nameOf = [&](std::string_view field, const std::string& defaultName) {
        const auto* configured = spec == nullptr ? nullptr : spec->find(field);
        return configured == nullptr || configured->isNull() ? defaultName : configured->scalar;
    };
    const auto fieldLocation = [&](std::string_view field) {
        const auto* configured = memberOf(spec, field);
        return configured != nullptr ? locationOf(*configured, file) : setup.location;
    };
    const std::string owner = nameOf("prometheusExternalLabelName", "prometheus");
    const std::string replica = nameOf("replicaExternalLabelName", "prometheus_replica");
    if (!owner.empty())
        setup.externalLabels[owner] = {.value = manifest.nameSpace + "/" + manifest.name,
            .location = fieldLocation("prometheusExternalLabelName")};
    if (!replica.empty()) {
        setup.externalLabels[replica] = {.value = pod, .location = fieldLocation("replicaExternalLabelName")};
        prometheus::RelabelConfig drop;
        drop.action = prometheus::RelabelAction::LabelDrop;
        if (const auto pattern = Regex::compileAnchored(replica))
            drop.regex = *pattern;
        setup.alertRelabelling.push_back(std::move(drop));
    }
    if (const auto* labels = memberOf(spec, "externalLabels"))
        for (const auto& [key, value] : labels->members) {
            SourceValue text = scalarOf(&value, file);
            constexpr std::string_view podName = "$(POD_NAME)"; // the operator's reloader fills it in
            if (const auto at = text.value.find(podName); at != std::string::npos)
                text.value.replace(at, podName.size(), pod);
            setup.externalLabels.try_emplace(key.scalar, std::move(text)); // the operator's own labels are reserved
        }
}

/// Resolves an `alerting.alertmanagers` entry to targets. The pods behind the entry's Service become static targets. If
/// the pods cannot be determined, `out` is marked as using service discovery instead.
void addAlertmanagerTargets(
    const ClusterContext& site, const Manifest& owner, const yaml::Node& entry, AlertmanagerTargets& out)
{
    const std::string service = memberText(&entry, "name");
    const std::string configured = memberText(&entry, "namespace");
    const std::string nameSpace = configured.empty() ? owner.nameSpace : configured;
    const SourceLocation location = locationOf(entry, owner.location.file);
    const auto fullName = serviceDnsNames(service, nameSpace).back();
    const auto frontend = std::ranges::find_if(site.deployment.frontends, [&](const ServiceFrontend& candidate) {
        return candidate.site == site.cluster.site && candidate.names.front() == service &&
            (candidate.names.back() == fullName || candidate.names.size() == 1 || nameSpace.empty());
    });
    const auto markDiscovered = [&] {
        out.targets.discoveryKeys.push_back({.value = "kubernetes_sd_configs", .location = location});
    };
    if (frontend == site.deployment.frontends.end() || isTemplate(service)) {
        markDiscovered();
        return;
    }
    // The name refers to a Service port, whose target port may have another name.
    const auto* port = memberOf(&entry, "port");
    const auto* manifest = site.cluster.find("Service", nameSpace, service);
    for (const auto& servicePort :
        itemsOf(memberAt(manifest == nullptr ? nullptr : manifest->root.get(), "spec.ports")))
        if (port != nullptr && memberText(&servicePort, "name") == port->scalar)
            port = memberOf(&servicePort, memberOf(&servicePort, "targetPort") != nullptr ? "targetPort" : "port");
    for (const PodGroup& pods : site.podGroups) {
        for (const auto index : pods.serverIndexes) {
            const DeployedServer& server = site.deployment.servers[index];
            if (!std::ranges::contains(frontend->servers, server.name))
                continue;
            const int number = numberOf(port).value_or(pods.portNamed(port));
            if (number == 0 || server.names.empty()) {
                out.targets.staticTargets.clear();
                markDiscovered();
                return;
            }
            out.targets.staticTargets.push_back(
                {.value = server.names.back() + ":" + std::to_string(number), .location = location});
        }
    }
    if (out.targets.staticTargets.empty())
        markDiscovered(); // its pods are not among the files
    if (frontend->servers.empty() && frontend->areServersKnown &&
        !site.deployment.serversOfKind(ServerKind::Alertmanager).empty())
        out.discoveryProblem = formatText(
            I18n::tr("The selector of the Service %1 matches no pod, so Prometheus finds no Alertmanager."), {service});
}

void setAlerting(const ClusterContext& site, const Manifest& manifest, const yaml::Node* spec, PrometheusSetup& setup)
{
    for (const auto& entry : itemsOf(memberAt(spec, "alerting.alertmanagers"))) {
        AlertmanagerTargets targets;
        targets.location = locationOf(entry, manifest.location.file);
        targets.pathPrefix = memberText(&entry, "pathPrefix");
        if (const auto scheme = memberText(&entry, "scheme"); !scheme.empty())
            targets.scheme = lowerAscii(scheme);
        targets.relabelsTargets = memberOf(&entry, "relabelings") != nullptr;
        targets.isAlertRelabellingKnown = memberOf(&entry, "alertRelabelings") == nullptr;
        targets.discoveryProblem = findDiscoveryProblem(site, manifest, entry);
        addAlertmanagerTargets(site, manifest, entry, targets);
        setup.alertmanagers.push_back(std::move(targets));
    }
    if (const auto* additional = memberOf(spec, "additionalAlertManagerConfigs")) {
        AlertmanagerTargets targets;
        targets.location = locationOf(*additional, manifest.location.file);
        targets.targets.discoveryKeys.push_back(
            {.value = "additionalAlertManagerConfigs", .location = targets.location});
        setup.alertmanagers.push_back(std::move(targets));
    }
    if (const auto* additional = memberOf(spec, "additionalAlertRelabelConfigs")) {
        const auto document = readSecretKey(site, manifest, additional);
        auto rules = document ? readRelabelling(document->root.get()) : std::nullopt;
        setup.isAlertRelabellingKnown = rules.has_value();
        if (rules)
            std::ranges::move(*rules, std::back_inserter(setup.alertRelabelling));
    }
}

void addFieldGapsOf(const Manifest& resource, const FieldTable& table, std::vector<Gap>& gaps)
{
    if (resource.document != nullptr) // a chart adds fields of its own
        std::ranges::move(
            table.findGaps(memberOf(resource.root.get(), "spec"), resource.location.file), std::back_inserter(gaps));
}

void setRules(const ClusterContext& site, const Manifest& manifest, PrometheusSetup& setup, std::vector<Gap>& gaps)
{
    bool isAnyKnown = false;
    for (const Manifest& object : site.cluster.objects) {
        if (object.kind != "PrometheusRule")
            continue;
        const Tristate isSelected = selectsResource(site.cluster, manifest, "rule", object);
        if (isSelected == Tristate::Yes && memberOf(object.root.get(), "spec") != nullptr) {
            addRules(*memberOf(object.root.get(), "spec"), object.location.file, setup);
            setup.ruleResources.push_back(
                {.text = {}, .location = object.location, .root = {object.root, memberOf(object.root.get(), "spec")}});
            addFieldGapsOf(object, fields::ruleResource(), gaps);
            isAnyKnown = true;
        }
        setup.areRulesKnown = setup.areRulesKnown && isSelected != Tristate::Unknown;
    }
    // If no PrometheusRule in the input is selected, assume that the rules are defined elsewhere.
    setup.areRulesKnown = setup.areRulesKnown && isAnyKnown && site.cluster.isComplete;
}

/// Converts a ServiceMonitor, PodMonitor, Probe or ScrapeConfig to a scrape job.
ScrapeJob toScrapeJob(const Manifest& manifest, const yaml::Node& spec)
{
    const std::string& file = manifest.location.file;
    ScrapeJob job;
    job.location = nameLocation(manifest);
    job.name = {.value = manifest.name, .location = job.location, .known = !isTemplate(manifest.name)};
    if (const auto* name = memberOf(&spec, "jobName"))
        job.name = scalarOf(name, file);
    for (const auto& group : itemsOf(memberOf(&spec, "staticConfigs")))
        for (const auto& target : itemsOf(memberOf(&group, "targets")))
            job.targets.staticTargets.push_back(scalarOf(&target, file));
    for (const auto& [key, value] : spec.members)
        if (key.scalar.ends_with("SDConfigs") && !value.isNull())
            job.targets.discoveryKeys.push_back({.value = key.scalar, .location = locationOf(key, file)});
    const auto* endpoints = memberOf(&spec, manifest.kind == "PodMonitor" ? "podMetricsEndpoints" : "endpoints");
    if (manifest.kind != "ScrapeConfig")
        job.targets.discoveryKeys.push_back({.value = manifest.kind, .location = job.location});
    job.interval = durationOf(memberOf(&spec, "scrapeInterval"));
    for (const auto& endpoint : itemsOf(endpoints))
        if (const auto interval = durationOf(memberOf(&endpoint, "interval")))
            job.interval = std::max(job.interval.value_or(*interval), *interval);
    if (const auto* path = memberOf(&spec, "metricsPath"))
        job.metricsPath = path->scalar;
    job.canonicalSettings = canonicalYaml(spec);
    return job;
}

/// Returns true if an endpoint of the monitor has a timeout above its interval, for which the operator rejects it.
bool hasExcessiveTimeout(const yaml::Node& monitorSpec, Duration defaultInterval)
{
    const auto isExcessive = [&](const yaml::Node& endpoint) {
        return durationOf(memberOf(&endpoint, "scrapeTimeout")) >
            durationOf(memberOf(&endpoint, "interval")).value_or(defaultInterval);
    };
    return std::ranges::any_of(itemsOf(memberOf(&monitorSpec, "endpoints")), isExcessive) ||
        std::ranges::any_of(itemsOf(memberOf(&monitorSpec, "podMetricsEndpoints")), isExcessive);
}

/// Returns the first alert that names no job, but a metric that `pattern` matches. Returns nullptr if there is none.
const AlertRule* findAlertOnMetric(const PrometheusSetup& setup, const Regex& pattern)
{
    for (const AlertRule& alert : setup.alerts) {
        if (alert.expression.value.contains("job="))
            continue; // probably about another job
        std::string words = alert.expression.value;
        std::ranges::replace_if(
            words, [](unsigned char c) { return std::isalnum(c) == 0 && c != '_' && c != ':'; }, ' ');
        for (const std::string& word : splitAt(words, ' '))
            if (word.contains('_') && pattern.matches(word))
                return &alert;
    }
    return nullptr;
}

/// Adds a gap if the monitor drops a metric of an alert by its name. The drill copies rules, and cannot show that.
void addDroppedSeriesGaps(const Manifest& monitor, const PrometheusSetup& setup, std::vector<Gap>& gaps)
{
    for (const auto* path : {"spec.endpoints", "spec.podMetricsEndpoints"})
        for (const auto& endpoint : itemsOf(memberAt(monitor.root.get(), path)))
            for (const auto& rule : itemsOf(memberOf(&endpoint, "metricRelabelings"))) {
                const auto& sources = itemsOf(memberOf(&rule, "sourceLabels"));
                if (lowerAscii(memberText(&rule, "action")) != "drop" || sources.size() != 1 ||
                    sources.front().scalar != "__name__")
                    continue;
                const auto pattern = Regex::compileAnchored(memberText(&rule, "regex"));
                if (const AlertRule* alert = pattern ? findAlertOnMetric(setup, *pattern) : nullptr)
                    gaps.push_back({.location = locationOf(rule, monitor.location.file),
                        .text = formatText(I18n::tr("This drops a metric that the alert %1 uses. HA Lab does not know "
                                                    "whether other targets have it."),
                            {alert->name.value}),
                        .impact = AlertingImpact::Delivery});
            }
}

void setJobs(const ClusterContext& site, const Manifest& manifest, PrometheusSetup& setup, std::vector<Gap>& gaps)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const MonitorDiscovery discovery(site);
    /// A prometheus-operator resource kind that defines scrape jobs, such as ServiceMonitor. `selectorPrefix` starts
    /// the names of the Prometheus spec fields that select such resources, as in serviceMonitorSelector.
    struct ScrapeKind {
        std::string_view kind, selectorPrefix;
    };
    constexpr std::array<ScrapeKind, 4> kinds{{{"ServiceMonitor", "serviceMonitor"}, {"PodMonitor", "podMonitor"},
        {"Probe", "probe"}, {"ScrapeConfig", "scrapeConfig"}}};
    bool isAnyKnown = false;
    for (const Manifest& object : site.cluster.objects) {
        const auto scrapeKind = std::ranges::find(kinds, object.kind, &ScrapeKind::kind);
        const auto* objectSpec = memberOf(object.root.get(), "spec");
        if (scrapeKind == kinds.end() || object.group != operatorGroup || objectSpec == nullptr)
            continue;
        const Tristate isSelected = selectsResource(site.cluster, manifest, scrapeKind->selectorPrefix, object);
        if (isSelected == Tristate::Yes && hasExcessiveTimeout(*objectSpec, setup.scrapeInterval)) {
            gaps.push_back({.reason = Gap::Reason::Skipped,
                .location = nameLocation(object),
                .text =
                    I18n::tr("The operator rejects this monitor, because its scrapeTimeout exceeds its interval.")});
        } else if (isSelected == Tristate::Yes) {
            ScrapeJob& job = setup.jobs.emplace_back(toScrapeJob(object, *objectSpec));
            if (object.kind.ends_with("Monitor"))
                job.monitorEndpoints = discovery.findEndpoints(object);
            addDroppedSeriesGaps(object, setup, gaps);
            if (job.monitorEndpoints && !job.monitorEndpoints->empty()) // no other target is simulated
                addFieldGapsOf(object, fields::monitorResource(), gaps);
            else if (object.kind == "ScrapeConfig")
                addFieldGapsOf(object, fields::scrapeConfigResource(), gaps);
        }
        isAnyKnown = isAnyKnown || isSelected == Tristate::Yes;
        setup.areJobsKnown = setup.areJobsKnown && isSelected != Tristate::Unknown;
    }
    if (const auto* additional = memberOf(spec, "additionalScrapeConfigs")) {
        const auto document = readSecretKey(site, manifest, additional);
        setup.areJobsKnown = setup.areJobsKnown && document.has_value();
        if (document) {
            yaml::Node root;
            ensureMember(root, "scrape_configs") = *document->root;
            addJobs(root, document->location.file, setup);
            isAnyKnown = true;
        }
    }
    setup.areJobsKnown = setup.areJobsKnown && isAnyKnown && site.cluster.isComplete;
}

/// Adds a gap for each setting because of which the operator fails to generate the configuration.
void addReconciliationGaps(
    const ClusterContext& site, const Manifest& manifest, Duration scrapeInterval, std::vector<Gap>& gaps)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto addGap = [&](const yaml::Node& setting, std::string text) {
        gaps.push_back({.reason = Gap::Reason::Unreadable,
            .location = locationOf(setting, manifest.location.file),
            .text = std::move(text),
            .impact = AlertingImpact::Delivery});
    };
    for (const auto* field :
        {"additionalScrapeConfigs", "additionalAlertRelabelConfigs", "additionalAlertManagerConfigs"})
        if (const auto* reference = findMissingSecretKey(site.cluster, manifest, memberOf(spec, field)))
            addGap(*reference,
                formatText(
                    I18n::tr("The operator does not configure this Prometheus, because the Secret %1 has no key %2."),
                    {memberText(reference, "name"), memberText(reference, "key")}));
    if (const auto* timeout = memberOf(spec, "scrapeTimeout");
        scrapeInterval > Duration{} && durationOf(timeout) > scrapeInterval)
        addGap(*timeout,
            I18n::tr("The operator does not configure this Prometheus, because scrapeTimeout exceeds scrapeInterval."));
}

/// Adds a gap if the files show that the server's service account may have no role. Without its permissions,
/// Prometheus finds no Alertmanager.
void addServiceAccountGap(const ClusterContext& site, const Manifest& manifest, std::vector<Gap>& gaps)
{
    const auto* named = memberAt(manifest.root.get(), "spec.serviceAccountName");
    const std::string account = named != nullptr ? named->scalar : "default";
    const auto addGap = [&](const SourceLocation& location, const std::string& text) {
        gaps.push_back({.location = location, .text = formatText(text, {account}), .impact = AlertingImpact::Delivery});
    };
    if (manifest.chartValues || isTemplate(account)) // a chart creates the account and its role
        return;
    std::optional<SourceLocation> otherNamespace;
    for (const Manifest& binding : site.cluster.objects)
        for (const auto& subject :
            itemsOf(binding.kind.ends_with("RoleBinding") ? memberOf(binding.root.get(), "subjects") : nullptr)) {
            if (memberText(&subject, "kind") != "ServiceAccount" || memberText(&subject, "name") != account)
                continue;
            // kustomize gives a subject the namespace of its ServiceAccount.
            const bool isRewritten =
                memberText(memberOf(manifest.root.get(), "metadata"), "namespace") != manifest.nameSpace;
            if (isRewritten || mayBeSameNamespace(memberText(&subject, "namespace"), manifest.nameSpace))
                return;
            otherNamespace = locationOf(subject, binding.location.file);
        }
    const auto isAccountNearby = [&](const Manifest& object) {
        return object.kind == "ServiceAccount" && mayBeSameNamespace(object.nameSpace, manifest.nameSpace);
    };
    if (otherNamespace)
        addGap(*otherNamespace,
            I18n::tr("These files bind the ServiceAccount %1 only in another namespace. Without a role, "
                     "Prometheus finds no target and no Alertmanager."));
    else if (site.cluster.find("ServiceAccount", manifest.nameSpace, account) == nullptr &&
        std::ranges::any_of(site.cluster.objects, isAccountNearby))
        addGap(named != nullptr ? locationOf(*named, manifest.location.file) : nameLocation(manifest),
            I18n::tr("Prometheus runs with the ServiceAccount %1, to which these files give no role. Without one, it "
                     "finds no target and no Alertmanager."));
}

/// Returns the part of the setup that all replicas share: intervals, remote write, rules and jobs.
PrometheusSetup readSharedSetup(const ClusterContext& site, const Manifest& manifest, std::vector<Gap>& gaps)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    PrometheusSetup setup;
    setup.location = nameLocation(manifest);
    const auto interval = [&](std::string_view field) {
        const auto* configured = memberOf(spec, field);
        return configured == nullptr ? Duration(std::chrono::seconds{30}) : durationOf(configured).value_or(Duration{});
    };
    setup.scrapeInterval = interval("scrapeInterval");
    setup.evaluationInterval = interval("evaluationInterval");
    for (const auto& entry : itemsOf(memberOf(spec, "remoteWrite")))
        setup.remoteWriteLocations.push_back(locationOf(entry, manifest.location.file));
    if (const auto* thanos = memberOf(spec, "thanos"))
        setup.remoteWriteLocations.push_back(locationOf(*thanos, manifest.location.file));
    addReconciliationGaps(site, manifest, setup.scrapeInterval, gaps);
    addServiceAccountGap(site, manifest, gaps);
    setRules(site, manifest, setup, gaps);
    setJobs(site, manifest, setup, gaps);
    return setup;
}

/// Returns true if the operator leaves the configuration of this Prometheus to the user, who has not written one.
bool lacksConfiguration(const ClusterContext& site, const Manifest& manifest)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    const auto hasSelector = [&](std::string_view field) { return memberOf(spec, field) != nullptr; };
    constexpr std::array selectors{
        "serviceMonitorSelector", "podMonitorSelector", "probeSelector", "scrapeConfigSelector"};
    return std::ranges::none_of(selectors, hasSelector) &&
        site.cluster.find("Secret", manifest.nameSpace, "prometheus-" + manifest.name) == nullptr;
}

} // namespace

void addOperatorSetups(ClusterContext& site)
{
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup || manifest.kind != "Prometheus")
            continue;
        const auto* spec = memberOf(manifest.root.get(), "spec");
        if (lacksConfiguration(site, manifest))
            site.deployment.ignoredSettings.push_back({.reason = IgnoredSetting::Reason::NoScrapeSelector,
                .key = {.value = manifest.name, .location = nameLocation(manifest)},
                .subject = manifest.name});
        std::optional<PrometheusSetup> common;
        std::vector<Gap> gaps;
        for (DeployedServer& server : site.deployment.servers) {
            if (server.site != site.cluster.site || server.kind != ServerKind::Prometheus ||
                server.location != nameLocation(manifest))
                continue;
            if (!common)
                common = readSharedSetup(site, manifest, gaps);
            server.prometheus = *common;
            server.gaps.append_range(gaps);
            setExternalLabels(manifest, spec, server.environment["POD_NAME"].value, *server.prometheus);
            setAlerting(site, manifest, spec, *server.prometheus);
            if (!server.prometheus->isAlertRelabellingKnown)
                server.gaps.push_back(unappliedSettingGap("additionalAlertRelabelConfigs",
                    locationOf(*memberOf(spec, "additionalAlertRelabelConfigs"), manifest.location.file)));
        }
    }
}

} // namespace halab::deploy::kubernetes

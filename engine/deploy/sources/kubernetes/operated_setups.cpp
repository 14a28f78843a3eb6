// Builds the PrometheusSetup of an operator-managed Prometheus from the resources that the operator would turn into its
// configuration.

#include "deploy/sources/kubernetes/operator.h"
#include "deploy/sources/kubernetes/patch.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

namespace halab::deploy::kubernetes {

namespace {

/// Returns the file that a {name: SECRET, key: KEY} reference selects, or std::nullopt if it is unavailable or not
/// YAML.
std::optional<Document> secretOf(const Site& site, const Manifest& owner, const yaml::Node* reference)
{
    const auto* secret = site.cluster.find("Secret", owner.nameSpace, memberText(reference, "name"));
    if (secret == nullptr)
        return std::nullopt;
    auto files = filesOf(*secret);
    const auto file = files.find(memberText(reference, "key"));
    return file == files.end() || !file->second.root ? std::nullopt : std::optional(std::move(file->second));
}

/// Sets the external labels of `pod`, and the relabelling that drops the replica label from alerts.
void setLabels(const Manifest& manifest, const yaml::Node* spec, const std::string& pod, PrometheusSetup& setup)
{
    const std::string& file = manifest.place.file;
    const auto nameOf = [&](std::string_view field, const std::string& usual) {
        const auto* given = spec == nullptr ? nullptr : spec->find(field);
        return given == nullptr || given->isNull() ? usual : given->scalar;
    };
    const auto placeFor = [&](std::string_view field) {
        const auto* given = memberOf(spec, field);
        return given != nullptr ? placeOf(*given, file) : setup.place;
    };
    const std::string owner = nameOf("prometheusExternalLabelName", "prometheus");
    const std::string replica = nameOf("replicaExternalLabelName", "prometheus_replica");
    if (!owner.empty())
        setup.externalLabels[owner] = {
            .value = manifest.nameSpace + "/" + manifest.name, .place = placeFor("prometheusExternalLabelName")};
    if (!replica.empty()) {
        setup.externalLabels[replica] = {.value = pod, .place = placeFor("replicaExternalLabelName")};
        prometheus::RelabelConfig drop;
        drop.action = prometheus::RelabelAction::LabelDrop;
        if (const auto pattern = Regex::compileAnchored(replica))
            drop.regex = *pattern;
        setup.alertRelabelling.push_back(std::move(drop));
    }
    if (const auto* labels = memberOf(spec, "externalLabels"))
        for (const auto& [key, value] : labels->members) {
            Text text = textOf(&value, file);
            constexpr std::string_view podName = "$(POD_NAME)"; // the operator's reloader fills it in
            if (const auto at = text.value.find(podName); at != std::string::npos)
                text.value.replace(at, podName.size(), pod);
            setup.externalLabels[key.scalar] = std::move(text);
        }
}

/// Adds the pods behind the Service of an `alerting.alertmanagers` entry as static targets. Records service discovery
/// instead if they cannot be determined.
void addTargets(const Site& site, const Manifest& owner, const yaml::Node& entry, AlertmanagerTargets& out)
{
    const std::string service = memberText(&entry, "name");
    const std::string given = memberText(&entry, "namespace");
    const std::string nameSpace = given.empty() ? owner.nameSpace : given;
    const Place place = placeOf(entry, owner.place.file);
    const auto wanted = namesOfService(service, nameSpace).back();
    const auto front = std::ranges::find_if(site.deployment.fronts, [&](const Front& one) {
        return one.site == site.cluster.site && one.names.front() == service &&
            (one.names.back() == wanted || one.names.size() == 1 || nameSpace.empty());
    });
    const auto unknown = [&] { out.targets.discovered.push_back({.value = "kubernetes_sd_configs", .place = place}); };
    if (front == site.deployment.fronts.end() || isTemplate(service)) {
        unknown();
        return;
    }
    // The name refers to a Service port, whose target port may have another name.
    const auto* port = memberOf(&entry, "port");
    const auto* manifest = site.cluster.find("Service", nameSpace, service);
    for (const auto& one : itemsOf(memberAt(manifest == nullptr ? nullptr : manifest->root.get(), "spec.ports")))
        if (port != nullptr && memberText(&one, "name") == port->scalar)
            port = memberOf(&one, memberOf(&one, "targetPort") != nullptr ? "targetPort" : "port");
    for (const Pods& pods : site.pods) {
        for (const auto index : pods.servers) {
            const Server& server = site.deployment.servers[index];
            if (std::ranges::find(front->servers, server.name) == front->servers.end())
                continue;
            const int number = numberOf(port).value_or(pods.portNamed(port));
            if (number == 0 || server.names.empty()) {
                out.targets.fixed.clear();
                unknown();
                return;
            }
            out.targets.fixed.push_back({.value = server.names.back() + ":" + std::to_string(number), .place = place});
        }
    }
    if (out.targets.fixed.empty())
        unknown(); // its pods are not among the files
}

void setAlerting(const Site& site, const Manifest& manifest, const yaml::Node* spec, PrometheusSetup& setup)
{
    for (const auto& entry : itemsOf(memberAt(spec, "alerting.alertmanagers"))) {
        AlertmanagerTargets targets;
        targets.place = placeOf(entry, manifest.place.file);
        targets.pathPrefix = memberText(&entry, "pathPrefix");
        if (const auto scheme = memberText(&entry, "scheme"); !scheme.empty()) {
            targets.scheme = scheme;
            std::ranges::transform(
                scheme, targets.scheme.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
        }
        targets.relabels = memberOf(&entry, "relabelings") != nullptr;
        targets.isAlertRelabellingKnown = memberOf(&entry, "alertRelabelings") == nullptr;
        addTargets(site, manifest, entry, targets);
        setup.alertmanagers.push_back(std::move(targets));
    }
    if (const auto* more = memberOf(spec, "additionalAlertManagerConfigs")) {
        AlertmanagerTargets targets;
        targets.place = placeOf(*more, manifest.place.file);
        targets.targets.discovered.push_back({.value = "additionalAlertManagerConfigs", .place = targets.place});
        setup.alertmanagers.push_back(std::move(targets));
    }
    if (const auto* more = memberOf(spec, "additionalAlertRelabelConfigs")) {
        const auto document = secretOf(site, manifest, more);
        auto rules = document ? readRelabelling(document->root.get()) : std::nullopt;
        setup.isAlertRelabellingKnown = rules.has_value();
        if (rules)
            std::ranges::move(*rules, std::back_inserter(setup.alertRelabelling));
    }
}

void setRules(const Site& site, const Manifest& manifest, PrometheusSetup& setup)
{
    bool isAnyKnown = false;
    for (const Manifest& one : site.cluster.objects) {
        if (one.kind != "PrometheusRule")
            continue;
        const Answer isPicked = picks(site.cluster, manifest, "rule", one);
        if (isPicked == Answer::Yes && memberOf(one.root.get(), "spec") != nullptr) {
            addRules(*memberOf(one.root.get(), "spec"), one.place.file, setup);
            setup.ruleResources.push_back(
                {.text = {}, .place = one.place, .root = {one.root, memberOf(one.root.get(), "spec")}});
            isAnyKnown = true;
        }
        setup.areRulesKnown = setup.areRulesKnown && isPicked != Answer::Unknown;
    }
    // If the input has no rules at all, assume that they are defined elsewhere.
    setup.areRulesKnown = setup.areRulesKnown && isAnyKnown && site.cluster.isWhole;
}

/// Converts a ServiceMonitor, PodMonitor, Probe or ScrapeConfig to a scrape job.
ScrapeJob jobOf(const Manifest& manifest, const yaml::Node& spec)
{
    const std::string& file = manifest.place.file;
    ScrapeJob job;
    job.place = placeOfName(manifest);
    job.name = {.value = manifest.name, .place = job.place, .known = !isTemplate(manifest.name)};
    if (const auto* name = memberOf(&spec, "jobName"))
        job.name = textOf(name, file);
    for (const auto& group : itemsOf(memberOf(&spec, "staticConfigs")))
        for (const auto& target : itemsOf(memberOf(&group, "targets")))
            job.targets.fixed.push_back(textOf(&target, file));
    for (const auto& [key, value] : spec.members)
        if (key.scalar.ends_with("SDConfigs") && !value.isNull())
            job.targets.discovered.push_back({.value = key.scalar, .place = placeOf(key, file)});
    const auto* endpoints = memberOf(&spec, manifest.kind == "PodMonitor" ? "podMetricsEndpoints" : "endpoints");
    if (manifest.kind != "ScrapeConfig")
        job.targets.discovered.push_back({.value = manifest.kind, .place = job.place});
    job.interval = spanOf(memberOf(&spec, "scrapeInterval"));
    for (const auto& endpoint : itemsOf(endpoints))
        if (const auto interval = spanOf(memberOf(&endpoint, "interval")))
            job.interval = std::max(job.interval.value_or(*interval), *interval);
    job.settings = settingsOf(spec);
    return job;
}

void setJobs(const Site& site, const Manifest& manifest, const yaml::Node* spec, PrometheusSetup& setup)
{
    /// A kind of scrape resource, and the prefix of its selector fields in the Prometheus spec.
    struct Known {
        std::string_view kind, what;
    };
    constexpr std::array<Known, 4> kinds{{{"ServiceMonitor", "serviceMonitor"}, {"PodMonitor", "podMonitor"},
        {"Probe", "probe"}, {"ScrapeConfig", "scrapeConfig"}}};
    bool isAnyKnown = false;
    for (const Manifest& one : site.cluster.objects) {
        const auto known = std::ranges::find(kinds, one.kind, &Known::kind);
        const auto* its = memberOf(one.root.get(), "spec");
        if (known == kinds.end() || one.group != operatorGroup || its == nullptr)
            continue;
        const Answer isPicked = picks(site.cluster, manifest, known->what, one);
        if (isPicked == Answer::Yes)
            setup.jobs.push_back(jobOf(one, *its));
        isAnyKnown = isAnyKnown || isPicked == Answer::Yes;
        setup.areJobsKnown = setup.areJobsKnown && isPicked != Answer::Unknown;
    }
    if (const auto* more = memberOf(spec, "additionalScrapeConfigs")) {
        const auto document = secretOf(site, manifest, more);
        setup.areJobsKnown = setup.areJobsKnown && document.has_value();
        if (document) {
            yaml::Node root;
            memberFor(root, "scrape_configs") = *document->root;
            addJobs(root, document->place.file, setup);
            isAnyKnown = true;
        }
    }
    setup.areJobsKnown = setup.areJobsKnown && isAnyKnown && site.cluster.isWhole;
}

/// Returns the part of the setup that all replicas share: intervals, remote write, rules and jobs.
PrometheusSetup setupOf(const Site& site, const Manifest& manifest)
{
    const auto* spec = memberOf(manifest.root.get(), "spec");
    PrometheusSetup setup;
    setup.place = placeOfName(manifest);
    const auto interval = [&](std::string_view field) {
        const auto* given = memberOf(spec, field);
        return given == nullptr ? Duration(std::chrono::seconds{30}) : spanOf(given).value_or(Duration{});
    };
    setup.scrapeInterval = interval("scrapeInterval");
    setup.evaluationInterval = interval("evaluationInterval");
    for (const auto& one : itemsOf(memberOf(spec, "remoteWrite")))
        setup.sendsTo.push_back(placeOf(one, manifest.place.file));
    if (const auto* thanos = memberOf(spec, "thanos"))
        setup.sendsTo.push_back(placeOf(*thanos, manifest.place.file));
    setRules(site, manifest, setup);
    setJobs(site, manifest, spec, setup);
    return setup;
}

} // namespace

void addOperatedSetups(Site& site)
{
    for (const Manifest& manifest : site.cluster.objects) {
        if (manifest.group != operatorGroup || manifest.kind != "Prometheus")
            continue;
        const auto* spec = memberOf(manifest.root.get(), "spec");
        std::optional<PrometheusSetup> common;
        for (Server& server : site.deployment.servers) {
            if (server.site != site.cluster.site || server.kind != Kind::Prometheus ||
                server.place != placeOfName(manifest))
                continue;
            if (!common)
                common = setupOf(site, manifest);
            server.prometheus = *common;
            setLabels(manifest, spec, server.environment["POD_NAME"].value, *server.prometheus);
            setAlerting(site, manifest, spec, *server.prometheus);
        }
    }
}

} // namespace halab::deploy::kubernetes

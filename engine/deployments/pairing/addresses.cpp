// Edits the addresses in the servers' configurations. The replicas go on sharing these files, so that they cannot drift
// apart, and no secret is copied.

#include "base/edit/yaml_nodes.h"
#include "base/text.h"
#include "cluster/design/mock_nodes.h"
#include "deploy/setups.h"
#include "export/configuration/pair_needs.h"
#include "export/review/missing_values.h"
#include "pairing/steps.h"

#include <algorithm>

namespace halab::pairing {

namespace {

using yaml::itemsOf;
using yaml::memberText;

bool isOnBothMachines(const PairDraft& draft, ServerKind kind) { return draft.members(kind).back().isOnSecondMachine; }

/// Returns the address of the first server if the Service at `address` now balances between several, or else `address`.
Result<std::string> bypassBalancer(const PairPlatform& platform, const PairMember& from, const std::string& address)
{
    const auto resolved = platform.draft().resolve(from, address);
    if (resolved.frontend != nullptr && resolved.servers.size() > 1 && resolved.reach == lint::AddressReach::WebSocket)
        for (const PairMember& member : platform.draft().members())
            if (resolved.includes(*member.server))
                return findWebAddress(platform, member);
    return address;
}

Result<std::string> findCommonAddress(PairPlatform& platform, const PairMember& from, const std::string& address)
{
    return isOnBothMachines(platform.draft(), from->kind) ? platform.shareAddress(from, address)
                                                          : bypassBalancer(platform, from, address);
}

/// Returns a list item for `address`, with the quotes of the item at `neighbour`.
std::string formatItemLike(const PairDraft& draft, const SourceLocation& neighbour, const std::string& address)
{
    const std::string line(edit::SourceFiles(draft.input().files).lineAt(neighbour));
    const char first = line[edit::byteOffsetOfColumn(line, neighbour.column)];
    return "- " + (first == '"' || first == '\'' ? first + address + first : yaml::quoteScalar(address)) + "\n";
}

Status connectAlertsOf(PairPlatform& platform, const YamlPlace& configuration, const PairMember& sender,
    const deploy::PrometheusSetup& setup)
{
    PairDraft& draft = platform.draft();
    const std::string reason = I18n::tr("Each Prometheus sends to each Alertmanager.");
    auto missing = draft.members(ServerKind::Alertmanager);
    std::optional<std::pair<YamlPlace, SourceLocation>> neighbour;
    for (const deploy::AlertmanagerTargets& entry : setup.alertmanagers) {
        bool isKnown = entry.targets.discoveryKeys.empty();
        for (const deploy::SourceValue& target : entry.targets.staticTargets) {
            const auto place = draft.placeOf(target.location);
            HALAB_TRY(place);
            const auto address = findCommonAddress(platform, sender, target.value);
            HALAB_TRY(address);
            HALAB_TRY(draft.edit(
                *place, reason, [&](edit::YamlEditor& editor) { return editor.replace(place->path, *address, {}); }));
            const auto resolved = draft.resolve(sender, *address);
            isKnown = isKnown && resolved.isKnown;
            if (std::erase_if(missing, [&](const PairMember& member) { return resolved.includes(*member.server); }) >
                    0 ||
                !neighbour)
                neighbour.emplace(place->parent(), target.location);
        }
        std::erase_if(missing, [&](const PairMember& member) { return !isKnown && !member.isNew; });
        if (entry.scheme == "https" && !missing.empty())
            return refuseAt(draft.locateInOriginal(neighbour ? neighbour->second : SourceLocation()),
                I18n::tr("%1 uses TLS. Its certificate may not fit the new address."), {"Alertmanager"});
    }
    for (const PairMember& member : missing) {
        const auto address = findWebAddress(platform, member);
        HALAB_TRY(address);
        const std::string prefix = lint::webPathOf(*member.server);
        HALAB_TRY(neighbour ? draft.append(neighbour->first, formatItemLike(draft, neighbour->second, *address), reason)
                            : draft.append(configuration / "alerting" / "alertmanagers",
                                  "- static_configs:\n  - targets: ['" + *address + "']\n" +
                                      (prefix.empty() ? "" : "  path_prefix: " + yaml::quoteScalar(prefix) + "\n"),
                                  reason));
    }
    return {};
}

std::string escapeAddress(std::string text)
{
    for (const std::string special : {".", "[", "]"})
        replaceAll(text, special, "\\" + special);
    return text;
}

/// Makes the job at `job` scrape `to` in place of `from`. The target's labels stay. A label on the target's
/// group would be shorter than a rule, but would also name each target that the owner adds later.
Status redirectTarget(
    edit::YamlEditor& editor, const edit::YamlPath& job, const std::string& from, const std::string& to)
{
    const edit::YamlPath rules = job / "relabel_configs";
    for (std::size_t i = 0; i < itemsOf(editor.at(rules)).size(); ++i) // an exporter that probes the targets
        if (memberText(editor.at(rules / i), "target_label") == "__address__" &&
            memberText(editor.at(rules / i), "replacement") == from &&
            std::ranges::contains(editor.at(rules)->items, "instance",
                [](const yaml::Node& rule) { return memberText(&rule, "target_label"); }))
            return editor.replace(rules / i / "replacement", to, {});
    return appendItems(editor, rules,
        "# Both servers scrape " + from + " at " + to +
            ". Its labels stay.\n"
            "- source_labels: [instance, __address__]\n  regex: " +
            yaml::quoteScalar(";(" + escapeAddress(from) + ")") +
            "\n  target_label: instance\n"
            "- source_labels: [__address__]\n  regex: " +
            yaml::quoteScalar(escapeAddress(from)) +
            "\n  target_label: __address__\n  replacement: " + yaml::quoteScalar(to) + "\n");
}

/// Returns the addresses that a job scrapes.
std::set<std::string> listScrapedAddresses(const deploy::ScrapeJob& job)
{
    if (job.exporterAddress)
        return {*job.exporterAddress};
    std::set<std::string> out = job.targets.fileSdTargets;
    for (const deploy::SourceValue& target : job.targets.staticTargets)
        out.insert(target.value);
    return out;
}

bool discoversOnOwnMachine(const PairDraft& draft, const PairMember& scraper, const yaml::Node& job)
{
    for (const auto& [key, configs] : job.members)
        for (const yaml::Node& config : configs.items) {
            const auto isContainerName = [&](const yaml::Node& name) {
                return !draft.resolve(scraper, name.scalar).servers.empty();
            };
            if (memberText(&config, "host").starts_with("unix:") ||
                std::ranges::any_of(itemsOf(config.find("names")), isContainerName))
                return true;
        }
    return false;
}

/// The old and the new addresses of targets, by the name of their job.
using TargetRedirects = std::map<std::string, std::vector<std::pair<std::string, std::string>>>;

/// Edits the jobs of `document` in one pass, and removes them from `redirects`. Leaves those with anchors or in flow
/// style, which need the whole document for each edit.
void redirectJobsAtOnce(
    PairDraft& draft, const deploy::SourceDocument& document, TargetRedirects& redirects, const std::string& reason)
{
    const auto root = draft.placeOf(document, "scrape_configs");
    if (!root)
        return;
    const YamlPlace list = *root / "scrape_configs";
    TargetRedirects rest = redirects;
    const auto editJob = [&](edit::YamlEditor& editor) -> Status {
        if (const auto job = rest.extract(memberText(&editor.root(), "job_name")))
            for (const auto& [from, to] : job.mapped())
                HALAB_TRY(redirectTarget(editor, {}, from, to));
        return {};
    };
    const auto editJobs = [&](edit::YamlEditor& editor) {
        const auto hasAnchor = [&](const yaml::Node& job) { return editor.hasAnchor(job); };
        return std::ranges::any_of(itemsOf(editor.at(list.path)), hasAnchor) ? Status()
                                                                             : editor.editItems(list.path, editJob);
    };
    if (draft.edit(list, reason, editJobs))
        redirects = std::move(rest);
}

Status redirectJobs(PairDraft& draft, const deploy::PrometheusSetup& setup,
    const std::vector<const deploy::SourceDocument*>& documents, TargetRedirects redirects)
{
    const std::string reason = I18n::tr("Both servers scrape the same target, and its labels stay.");
    for (const deploy::SourceDocument* document : documents)
        if (redirects.size() > 1)
            redirectJobsAtOnce(draft, *document, redirects, reason);
    for (const deploy::ScrapeJob& job : setup.jobs)
        for (const auto& redirect : redirects[job.name.value]) {
            const auto name = draft.placeOf(job.name.location);
            HALAB_TRY(name);
            HALAB_TRY(draft.edit(*name, reason, [&](edit::YamlEditor& editor) {
                return redirectTarget(editor, name->parent().path, redirect.first, redirect.second);
            }));
        }
    return {};
}

/// Returns true if `address` leads to neither machine.
bool isElsewhere(const PairDraft& draft, const PairMember& scraper, const std::string& address)
{
    const std::string host = lint::parseHostAndPort(address).host;
    return !lint::isLoopback(host) && host != "0.0.0.0" && host != "host.docker.internal" &&
        !scraper->extraHostNames.contains(host) && !std::ranges::contains(draft.options().machines, host) &&
        draft.resolve(scraper, address).servers.empty();
}

Status shareJob(PairPlatform& platform, const PairMember& scraper, const deploy::ScrapeJob& job, const yaml::Node& node,
    TargetRedirects& redirects)
{
    const PairDraft& draft = platform.draft();
    if (isOnBothMachines(draft, ServerKind::Prometheus) && discoversOnOwnMachine(draft, scraper, node))
        return refuse(
            I18n::tr("The job %1 finds its targets on its own machine. A second machine would scrape other things."),
            {job.name.value});
    for (const std::string& address : listScrapedAddresses(job)) {
        const auto redirectsIt = [&](const yaml::Node& rule) {
            return memberText(&rule, "target_label") == "__address__" &&
                memberText(&rule, "regex") == escapeAddress(address);
        };
        if (std::ranges::any_of(itemsOf(&node, "relabel_configs"), redirectsIt))
            continue;
        const auto common = findCommonAddress(platform, scraper, address);
        HALAB_TRY(common);
        if (*common == address && isOnBothMachines(draft, ServerKind::Prometheus) &&
            isElsewhere(draft, scraper, address))
            platform.addRemoteTarget(address);
        if (*common == address)
            continue;
        if (memberText(&node, "scheme") == "https")
            return refuse(I18n::tr("%1 uses TLS. Its certificate may not fit the new address."), {address});
        redirects[job.name.value].emplace_back(address, *common);
    }
    return {};
}

Status shareJobs(PairPlatform& platform, const PairMember& scraper)
{
    const deploy::ServerFile* main = deploy::configurationFile(*scraper.server);
    const auto& setup = scraper->prometheus;
    if (main == nullptr || !setup)
        return {};
    auto documents = deploy::referencedDocuments(*scraper.server, *main, "scrape_config_files");
    documents.push_back(&main->document);
    std::map<std::string, const yaml::Node*> nodes;
    for (const deploy::SourceDocument* document : documents)
        for (const yaml::Node& node : itemsOf(yaml::memberOf(document->root.get(), "scrape_configs")))
            nodes[memberText(&node, "job_name")] = &node;
    TargetRedirects redirects;
    for (const deploy::ScrapeJob& job : setup->jobs)
        if (const auto node = nodes.find(job.name.value); node != nodes.end())
            HALAB_TRY(shareJob(platform, scraper, job, *node->second, redirects));
    return redirectJobs(platform.draft(), *setup, documents, std::move(redirects));
}

/// Shares the receivers, proxies, stores and discovery servers that the configuration of `first` names.
Status shareServices(PairPlatform& platform, const PairMember& first)
{
    PairDraft& draft = platform.draft();
    const auto places = draft.configurations(first->kind);
    HALAB_TRY(places);
    const YamlPlace& place = places->begin()->first;
    yaml::Node root = draft.read(place);
    for (const char* key : {"alerting", "remote_write"})
        yaml::takeMember(root, key);
    for (yaml::Node& job : yaml::ensureMember(root, "scrape_configs").items)
        for (const char* key : {"static_configs", "relabel_configs"})
            yaml::takeMember(job, key);
    auto addresses = exports::listConnectedAddresses(root);
    for (const char* name : {"HTTP_PROXY", "HTTPS_PROXY", "http_proxy", "https_proxy"})
        if (const auto proxy = first->environment.find(name); proxy != first->environment.end())
            addresses.insert(exports::authorityOf(proxy->second.value));
    for (const std::string& address : addresses) {
        std::string text = draft.text(place.file);
        const std::string url = "http://" + address;
        const auto [host, port] = lint::parseHostAndPort(address);
        if (lint::isLoopback(host) && (port == 0 || !text.contains(url))) { // mail, TLS, or a variable
            draft.result().hasSingleReceiver |= first->kind == ServerKind::Alertmanager;
            draft.warn(I18n::tr("%1 connects to %2. Install that program on the second machine first."),
                {lint::kindName(first->kind, 1), address});
            continue;
        }
        const auto common = platform.shareAddress(first, address);
        HALAB_TRY(common);
        if (*common != address && !text.contains(url))
            return refuseToChange(place.file);
        text = draft.text(place.file);
        for (const char* end : {"/", "'", "\"", "\n", " ", "?", "}", ","})
            replaceAll(text, url + end, "http://" + *common + end);
        draft.write(place.file, text, I18n::tr("The second machine must reach it, too."));
        if (*common != address || host == first.machineAddress || host == "host.docker.internal" ||
            !draft.resolve(first, address).servers.empty()) {
            draft.reportSingle(
                I18n::tr("%1 runs only on the first machine. It is a single point of failure."), {address});
            draft.result().hasSingleReceiver |= first->kind == ServerKind::Alertmanager;
        }
    }
    return {};
}

/// Names the programs beside the servers through which notifications go, such as a chat bridge.
void reportBridges(PairDraft& draft)
{
    const PairMember first = draft.first(ServerKind::Alertmanager);
    const deploy::ServerFile* main = deploy::configurationFile(*first.server);
    if (main == nullptr || !main->document.root || first->machine.empty())
        return;
    for (const std::string& address : exports::listConnectedAddresses(*main->document.root))
        if (draft.resolve(first, address).servers.size() == 1 ||
            (lint::isLoopback(lint::parseHostAndPort(address).host) && !lint::isContainer(*first.server)))
            draft.reportSingle(I18n::tr("%1 runs only once. It is a single point of failure."), {address});
}

} // namespace

Status connectAlerts(PairPlatform& platform)
{
    if (isManaged(platform.draft().first(ServerKind::Prometheus)))
        return {};
    const auto places = platform.draft().configurations(ServerKind::Prometheus);
    HALAB_TRY(places);
    for (const auto& entry : *places)
        if (const auto& setup = entry.second->prometheus)
            HALAB_TRY(connectAlertsOf(platform, entry.first, entry.second, *setup));
    return {};
}

Status shareAddresses(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    if (!isManaged(draft.first(ServerKind::Prometheus)))
        HALAB_TRY(shareJobs(platform, draft.first(ServerKind::Prometheus)));
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
        if (isOnBothMachines(draft, kind))
            HALAB_TRY(shareServices(platform, draft.first(kind)));
    if (!draft.hasSecondMachine())
        reportBridges(draft);
    return {};
}

} // namespace halab::pairing

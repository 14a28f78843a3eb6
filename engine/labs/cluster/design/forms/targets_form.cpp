// The form of a scrape job: its name, static targets, exporter, ready-made rules, scheme and path.
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/job_references.h"
#include "cluster/design/forms/rule_choice.h"
#include "cluster/design/forms/scrape_jobs.h"
#include "cluster/design/forms/target_groups.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/names.h"
#include "settings/exporters.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr char exporterField[] = "exporter";

FormValues readJob(const FormContext& context)
{
    const auto config = loadMainConfig(context.server).value_or(yaml::Node());
    const auto job = findJobNamed(config, context.name);
    FormValues out{{nameField, context.name}, {"scheme", "http"}, {rulesField, readRuleChoice(context.server)}};
    if (context.name.empty() || !job)
        return out;
    const auto exporterOf = [](deploy::StaticGroup group) { return group.labels[deploy::exporterLabel]; };
    const auto& groups = job->staticGroups;
    const bool hasOneExporter =
        !groups.empty() && std::ranges::adjacent_find(groups, std::not_equal_to(), exporterOf) == groups.end();
    out["scheme"] = job->scheme;
    out.insert({{exporterField, hasOneExporter ? exporterOf(groups.front()) : ""}, {"references", "rename"},
        {"path", memberText(nodeAt(config, job->path), "metrics_path")}});
    readTargetGroups(*job, out);
    return out;
}

std::string findAddressProblem(const std::string& address)
{
    if (address.find_first_of("/@") != std::string::npos) // It may have a password, so it is not quoted.
        return I18n::tr("Write each address as host:port. To check whether a URL answers, add a probe instead.");
    const auto alias = parseHostAlias(address);
    if (!alias || alias->inside != 0)
        return formatText(I18n::tr("“%1” is not an address. Write host:port, with a port up to 65535."), {address});
    return alias->port == 0 ? formatText(I18n::tr("“%1” has no port. Write host:port, as in web1:9100."), {address})
                            : std::string();
}

/// Returns the exporter whose default port all addresses have, or nullptr.
const deploy::KnownExporter* findEvidentExporter(const FormValues& values)
{
    const auto addresses = splitAddressList(formValue(values, addressesField));
    const auto* evident = addresses.empty() ? nullptr : deploy::findExporterOfPort(addresses.front());
    const auto hasItsPort = [&](const std::string& address) { return deploy::findExporterOfPort(address) == evident; };
    return evident != nullptr && !evident->isServer && std::ranges::all_of(addresses, hasItsPort) ? evident : nullptr;
}

/// Returns the ID of the exporter whose ready-made rules the targets can fire. It may be empty.
std::string_view exporterOfRules(const FormValues& values)
{
    const std::string chosen = formValue(values, exporterField);
    const auto* exporter = chosen.empty() ? findEvidentExporter(values) : deploy::findExporter(chosen);
    return exporter == nullptr || exporter->needsProbe ? std::string_view() : exporter->id;
}

FormField makeExporterField(const FormValues& values)
{
    const auto* evident = findEvidentExporter(values);
    FormField out{.key = exporterField,
        .label = I18n::tr("Exporter"),
        .input = FormField::Input::Choice,
        .choices = {{"",
            evident != nullptr ? formatText(I18n::tr("By the port: %1"), {evident->program}) : I18n::tr("Not chosen")}},
        .hint = I18n::tr("It tells which rules can fire for these targets.")};
    for (const deploy::KnownExporter& exporter : deploy::knownExporters)
        out.choices.push_back({std::string(exporter.id), std::string(exporter.program)});
    out.choices.push_back({deploy::applicationExporterId, I18n::tr("Another exporter, or your own program")});
    return out;
}

std::vector<FormField> listJobFields(const FormContext& context, const FormValues& values)
{
    const std::string path = formValue(values, "path");
    const bool isValidPath =
        path.empty() || (path.starts_with('/') && path.find_first_of(" ?#\n") == std::string::npos);
    const std::string name = formValue(values, nameField);
    const auto jobs = listJobNames(context.server);
    const bool joinsJob = context.name.empty() && !name.empty() && std::ranges::contains(jobs, name);
    const auto job = findJobNamed(loadMainConfig(context.server).value_or(yaml::Node()), joinsJob ? name : context.name)
                         .value_or(deploy::ScrapeJob());
    const auto checkAddress = [&, present = job.staticAddresses()](const std::string& address) {
        if (job.exporterAddress) // It may take URLs or bare host names.
            return std::string();
        return std::ranges::contains(present, address)
            ? formatText(I18n::tr("The job %1 has the address %2 already."), {name, address})
            : findAddressProblem(address);
    };
    std::vector<FormField> out{{.key = nameField,
        .label = I18n::tr("Job"),
        .placeholder = "node",
        .hint = joinsJob ? I18n::tr("This job exists. It gets these addresses, with their own labels.") : "",
        .problem = joinsJob ? "" : findNameProblem(name, context, jobs)}};
    if (const auto references = makeReferencesField(context, name))
        out.push_back(*references);
    std::ranges::move(
        listTargetGroupFields(joinsJob ? deploy::ScrapeJob() : job, values,
            {.key = {},
                .label = I18n::tr("Addresses"),
                .placeholder = "web1.example.org:9100",
                .hint = I18n::tr("Paste a list of host:port. The lab simulates them, and contacts none.")},
            checkAddress),
        std::back_inserter(out));
    if (context.name.empty() || !formValue(values, addressesField).empty()) // discovered targets get no label from here
        out.push_back(makeExporterField(values));
    if (const auto rules = makeRuleChoiceField(exporterOfRules(values)))
        out.push_back(*rules);
    if (joinsJob)
        return out;
    out.push_back({.key = "scheme",
        .label = I18n::tr("Scheme"),
        .input = FormField::Input::Choice,
        .choices = {{"http", "http"}, {"https", "https"}}});
    out.push_back({.key = "path",
        .label = I18n::tr("Path"),
        .placeholder = "/metrics",
        .problem = isValidPath ? "" : I18n::tr("A path starts with a slash, as in /metrics.")});
    return out;
}

/// Replaces each new address that leads to a server on one of the design's machines with that server's own address.
/// The export turns it back, and it stays right when the server moves.
void useServerAddresses(const ClusterDesign& design, const std::string& storedList, std::string& list)
{
    auto addresses = splitAddressList(list);
    const auto stored = splitAddressList(storedList);
    for (const NodeSpec& node : design.nodes) {
        const MachineSpec* machine = design.site.machine(node.machine);
        if (!machine || design.origin == DesignOrigin::Deployment || mainConfigPathOf(node).empty())
            continue;
        for (const std::string& host : {machine->name, machine->address})
            if (const auto address = Endpoint{.host = host, .port = node.webPort}.toString();
                std::ranges::contains(addresses, address) && !std::ranges::contains(stored, address)) {
                std::ranges::replace(addresses, address, webAddressOf(node));
                list = joined(addresses, "\n");
            }
    }
}

Status writeExporter(edit::YamlEditor& file, const edit::YamlPath& group, const FormChange& change)
{
    if (!change.changes(exporterField))
        return {};
    HALAB_TRY(setYamlText(file, group / "labels", deploy::exporterLabel, change.after.at(exporterField)));
    const auto* left = file.at(group / "labels");
    return left && !left->members.empty() ? Status() : removeYamlKey(file, group, "labels");
}

Status writeJob(ClusterDesign& design, NodeSpec* server, const FormChange& typed)
{
    FormChange change = typed;
    for (auto& [key, value] : change.after)
        if (key.starts_with(addressesField))
            useServerAddresses(design, formValue(change.before, addressesField), value);
    FormValues values = change.after;
    values.insert(change.before.begin(), change.before.end());
    HALAB_TRY(writeRuleChoice(design, *server, exporterOfRules(values), change));
    const std::string exporter = formValue(values, exporterField),
                      exporterLabel = exporter.empty() ? "" : deploy::exporterLabel + (": " + exporter);
    if (formValue(change.after, "references") == "rename")
        HALAB_TRY(renameJobReferences(design, change.name, change.after.at(nameField)));
    return editNodeConfig(*server, [&](edit::YamlEditor& file) -> Status {
        const edit::YamlPath jobs{"scrape_configs"};
        const std::string name = change.after.at(nameField), scheme = formValue(change.after, "scheme"),
                          path = formValue(change.after, "path");
        if (const auto existing = findJobNamed(file.root(), name); existing && change.isNew())
            return appendListItem(
                file, existing->path / "static_configs", formatNewTargetGroups(change.after, {}, exporterLabel));
        if (change.isNew())
            return appendListItem(file, jobs,
                "- job_name: " + yaml::quoteScalar(name) + "\n" +
                    (scheme.empty() || scheme == "http" ? "" : "  scheme: " + scheme + "\n") +
                    (path.empty() ? "" : "  metrics_path: " + yaml::quoteScalar(path) + "\n") + "  static_configs:\n" +
                    formatNewTargetGroups(change.after, "  ", exporterLabel));
        const auto job = findJobNamed(file.root(), change.name);
        HALAB_TRY(job);
        if (change.changes(nameField))
            HALAB_TRY(setYamlText(file, job->path, "job_name", name));
        if (change.changes("scheme"))
            HALAB_TRY(setYamlText(file, job->path, "scheme", scheme == "http" ? "" : scheme));
        if (change.changes("path"))
            HALAB_TRY(setYamlText(file, job->path, "metrics_path", path));
        HALAB_TRY(writeTargetGroups(file, *job, change, exporterLabel));
        const auto groups = job->path / "static_configs";
        for (std::size_t i = 0; i < itemsOf(file.at(groups)).size(); ++i)
            HALAB_TRY(writeExporter(file, groups / i, change));
        return {};
    });
}

} // namespace

const FormDefinition targetsForm{.kind = PartKind::Targets,
    .keyword = "targets",
    .serverKind = NodeKind::Prometheus,
    .list = listJobNames,
    .read = readJob,
    .fields = listJobFields,
    .write = writeJob,
    .remove = removeJob};

} // namespace halab::lab

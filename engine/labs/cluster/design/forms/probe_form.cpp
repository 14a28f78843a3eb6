// The form of a probe: a scrape job that asks blackbox_exporter whether some URLs answer.
#include "base/i18n.h"
#include "base/url.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/job_references.h"
#include "cluster/design/forms/rule_choice.h"
#include "cluster/design/forms/scrape_jobs.h"
#include "cluster/design/forms/target_groups.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/names.h"
#include "settings/exporters.h"

#include <algorithm>

namespace halab::lab {

namespace {

constexpr char proberField[] = "prober", moduleField[] = "module", proberId[] = "blackbox";

std::vector<std::string> listProbes(const NodeSpec& server)
{
    std::vector<std::string> out;
    for (const deploy::ScrapeJob& job : readJobsOf(server))
        if (isProbeJob(job))
            out.push_back(job.name.value);
    return out;
}

FormValues readProbe(const FormContext& context)
{
    const auto config = loadMainConfig(context.server).value_or(yaml::Node());
    FormValues out{{nameField, context.name}, {rulesField, readRuleChoice(context.server)}};
    if (const auto job = findJobNamed(config, context.name); job && !context.name.empty()) {
        const auto& modules = itemsOf(memberOf(nodeAt(config, job->path), "params"), "module");
        out.insert({{proberField, job->exporterAddress.value_or("")},
            {moduleField, modules.empty() ? "" : modules.front().scalar}, {"references", "rename"}});
        readTargetGroups(*job, out);
        return out;
    }
    out[moduleField] = "http_2xx";
    for (const deploy::ScrapeJob& job : deploy::readJobs(config))
        if (isProbeJob(job))
            out[proberField] = job.exporterAddress.value_or("");
    if (!out[rulesField].contains("SiteDown")) // Without a rule, a failed probe would tell nobody.
        out[rulesField] += ",SiteDown";
    return out;
}

std::string findProbedTargetProblem(const std::string& module, const std::string& target)
{
    if (target.contains('@')) // It is not quoted, because it may have a password.
        return I18n::tr("Leave the user and the password out. They belong in the module of blackbox_exporter.");
    const auto url = parseUrl(target);
    return !module.starts_with("http") || (url && !url->host.empty() && url->scheme.starts_with("http"))
        ? std::string()
        : formatText(I18n::tr("“%1” is not a URL. Start it with http:// or https://."), {target});
}

std::vector<FormField> listProbeFields(const FormContext& context, const FormValues& values)
{
    const std::string name = formValue(values, nameField), module = formValue(values, moduleField);
    const auto prober = parseHostAlias(formValue(values, proberField));
    std::vector<FormField> out{{.key = nameField,
        .label = I18n::tr("Job"),
        .placeholder = "website",
        .problem = findNameProblem(name, context, listJobNames(context.server))}};
    if (const auto references = makeReferencesField(context, name))
        out.push_back(*references);
    out.push_back({.key = proberField,
        .label = I18n::tr("Address of blackbox_exporter"),
        .placeholder = "blackbox.example.org:9115",
        .hint = I18n::tr("You install it yourself. While it is down, nothing is probed."),
        .problem = prober && prober->port != 0 && prober->inside == 0
            ? ""
            : I18n::tr("Write host:port, as in blackbox.example.org:9115.")});
    const auto job = findJobNamed(loadMainConfig(context.server).value_or(yaml::Node()), context.name);
    std::ranges::move(listTargetGroupFields(job.value_or(deploy::ScrapeJob()), values,
                          {.key = {},
                              .label = I18n::tr("URLs"),
                              .placeholder = "https://www.example.org/",
                              .hint = I18n::tr("Paste a list. The lab contacts none of them.")},
                          [&](const std::string& target) { return findProbedTargetProblem(module, target); }),
        std::back_inserter(out));
    out.push_back(makeRuleChoiceField(proberId).value_or(FormField()));
    out.push_back({.key = moduleField,
        .label = I18n::tr("Module"),
        .hint = I18n::tr("The name of a module in blackbox.yml."),
        .problem = module.empty() ? I18n::tr("Enter a module, such as http_2xx.") : ""});
    return out;
}

std::string formatProbeJob(const FormValues& values, const std::string& exporterLabel)
{
    return "- job_name: " + yaml::quoteScalar(values.at(nameField)) + "\n  metrics_path: /probe\n  params:\n" +
        "    module: " + yaml::formatFlowList({values.at(moduleField)}) + "\n  static_configs:\n" +
        formatNewTargetGroups(values, "  ", exporterLabel) +
        "  # Sends each target to the exporter as a parameter, and keeps it as the label instance.\n"
        "  relabel_configs:\n"
        "  - source_labels: [__address__]\n    target_label: __param_target\n"
        "  - source_labels: [__param_target]\n    target_label: instance\n"
        "  - target_label: __address__\n    replacement: " +
        yaml::quoteScalar(values.at(proberField)) + "\n";
}

Status writeProberAddress(edit::YamlEditor& file, const deploy::ScrapeJob& job, const std::string& address)
{
    const auto rules = job.path / "relabel_configs";
    for (std::size_t i = 0; i < itemsOf(file.at(rules)).size(); ++i)
        if (memberText(file.at(rules / i), "target_label") == "__address__" &&
            memberText(file.at(rules / i), "replacement") == job.exporterAddress)
            HALAB_TRY(setYamlText(file, rules / i, "replacement", address));
    return {};
}

Status writeProbe(ClusterDesign& design, NodeSpec* server, const FormChange& change)
{
    const FormValues& values = change.after;
    if (formValue(values, "references") == "rename")
        HALAB_TRY(renameJobReferences(design, change.name, values.at(nameField)));
    const std::string exporterLabel =
        deploy::findExporterOfPort(values.at(proberField)) == deploy::findExporter(proberId)
        ? std::string()
        : std::string(deploy::exporterLabel) + ": " + proberId;
    const Status written = editNodeConfig(*server, [&](edit::YamlEditor& file) -> Status {
        if (change.isNew())
            return appendListItem(file, {"scrape_configs"}, formatProbeJob(values, exporterLabel));
        const auto job = findJobNamed(file.root(), change.name);
        HALAB_TRY(job);
        if (change.changes(nameField))
            HALAB_TRY(setYamlText(file, job->path, "job_name", values.at(nameField)));
        if (change.changes(moduleField))
            HALAB_TRY(
                setYamlSource(file, job->path / "params", "module", yaml::formatFlowList({values.at(moduleField)})));
        if (change.changes(proberField))
            HALAB_TRY(writeProberAddress(file, *job, values.at(proberField)));
        return writeTargetGroups(file, *job, change, exporterLabel);
    });
    return written ? writeRuleChoice(design, *server, proberId, change) : written;
}

} // namespace

const FormDefinition probeForm{.kind = PartKind::Probe,
    .keyword = "probe",
    .serverKind = NodeKind::Prometheus,
    .list = listProbes,
    .read = readProbe,
    .fields = listProbeFields,
    .write = writeProbe,
    .remove = removeJob};

} // namespace halab::lab

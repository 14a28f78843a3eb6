// The form of a scrape job: its name, static targets, exporter, labels, scheme and path.
#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/job_references.h"
#include "cluster/design/forms/label_fields.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"
#include "cluster/nodes/names.h"
#include "settings/exporters.h"

#include <algorithm>
#include <set>

namespace halab::lab {

namespace {

constexpr std::size_t jobAddressesMax = 2000;
constexpr char exporterField[] = "exporter";

std::vector<std::string> listJobs(const NodeSpec& server)
{
    std::vector<std::string> out;
    std::ranges::transform(
        readJobsOf(server), std::back_inserter(out), [](const deploy::ScrapeJob& job) { return job.name.value; });
    return out;
}

Result<deploy::ScrapeJob> findJobNamed(const yaml::Node& config, const std::string& name)
{
    for (deploy::ScrapeJob& job : deploy::readJobs(config))
        if (job.name.value == name)
            return std::move(job);
    return fail(ErrorKind::NotFound, formatText(I18n::tr("No server has “%1”."), {name}));
}

/// Splits a pasted list, which may also be YAML or JSON. Drops repeated addresses.
std::vector<std::string> splitAddressList(std::string text)
{
    std::ranges::replace_if(
        text, [](char c) { return std::string_view(",;\n\r\t'\"").find(c) != std::string::npos; }, ' ');
    std::vector<std::string> out;
    std::set<std::string> seen{"", "-", "[", "]"};
    for (std::string word : splitAt(text, ' '))
        if (seen.insert(word).second)
            out.push_back(std::move(word));
    return out;
}

/// Returns the labels that all static groups of the job have, except for `job`.
std::map<std::string, std::string> findCommonLabels(const deploy::ScrapeJob& job)
{
    auto out = job.staticGroups.empty() ? std::map<std::string, std::string>() : job.staticGroups.front().labels;
    for (const deploy::StaticGroup& group : job.staticGroups)
        std::erase_if(out,
            [&](const auto& label) { return label.first == "job" || std::ranges::count(group.labels, label) == 0; });
    return out;
}

FormValues readJob(const FormContext& context)
{
    const auto config = loadMainConfig(context.server).value_or(yaml::Node());
    const auto job = findJobNamed(config, context.name);
    if (context.name.empty() || !job)
        return {{nameField, ""}, {"addresses", ""}, {"scheme", "http"}, {"path", ""}};
    auto labels = findCommonLabels(*job);
    const auto exporter = labels.extract(deploy::exporterLabel);
    return {{nameField, context.name}, {exporterField, exporter ? exporter.mapped() : ""},
        {"addresses", joined(job->staticAddresses(), "\n")}, {labelsField, formatLabelsValue(labels)},
        {"references", "rename"}, {"scheme", job->scheme},
        {"path", memberText(nodeAt(config, job->path), "metrics_path")}};
}

/// `name` is the job that has the addresses or gets them, if it exists.
std::string findAddressesProblem(
    const FormContext& context, const std::string& name, const std::vector<std::string>& addresses)
{
    if (addresses.empty())
        return I18n::tr("Enter at least one address.");
    if (addresses.size() > jobAddressesMax)
        return formatText(I18n::tr("A job can have %1 addresses here."), {std::to_string(jobAddressesMax)});
    const auto job = findJobNamed(loadMainConfig(context.server).value_or(yaml::Node()), name);
    const auto stored = job ? job->staticAddresses() : std::vector<std::string>();
    const std::set<std::string> known(stored.begin(), stored.end());
    for (const std::string& address : addresses) {
        if (known.contains(address) && context.name.empty() && !job->exporterAddress)
            return formatText(I18n::tr("The job %1 has the address %2 already."), {name, address});
        if (known.contains(address) || (job && job->exporterAddress)) // its exporter may take URLs or bare host names
            continue;
        if (address.find_first_of("/@") != std::string::npos) // It may have a password, so it is not quoted.
            return I18n::tr("Write each address as host:port. The scheme and the path have fields of their own.");
        const auto alias = parseHostAlias(address);
        if (!alias || alias->inside != 0)
            return formatText(I18n::tr("“%1” is not an address. Write host:port, with a port up to 65535."), {address});
        if (alias->port == 0)
            return formatText(I18n::tr("“%1” has no port. Write host:port, as in web1:9100."), {address});
    }
    return {};
}

/// Returns the offer to update what names a renamed job, or std::nullopt if nothing does.
std::optional<FormField> makeReferencesField(const FormContext& context, const std::string& newName)
{
    constexpr std::size_t shownMax = 8;
    if (context.name.empty() || newName == context.name)
        return std::nullopt;
    auto design = context.design;
    const auto owners = renameJobReferences(design, context.name, newName);
    if (owners && owners->empty())
        return std::nullopt;
    std::vector names =
        owners ? std::vector<std::string>(owners->begin(), owners->end()) : std::vector{owners.error().message};
    if (names.size() > shownMax) {
        names.resize(shownMax);
        names.emplace_back("…");
    }
    return FormField{.key = "references",
        .label = formatText(I18n::tr("Routes and rules that name %1"), {context.name}),
        .input = FormField::Input::Choice,
        .choices = {{"rename", I18n::tr("Update them, too")}, {"keep", I18n::tr("Leave them as they are")}},
        .hint = joined(names)};
}

FormField makeExporterField(const FormValues& values)
{
    const auto addresses = splitAddressList(formValue(values, "addresses"));
    const auto* evident = addresses.empty() ? nullptr : deploy::findExporterOfPort(addresses.front());
    const bool isEvident = evident != nullptr && !evident->isServer &&
        std::ranges::all_of(
            addresses, [&](const std::string& address) { return deploy::findExporterOfPort(address) == evident; });
    FormField out{.key = exporterField,
        .label = I18n::tr("Exporter"),
        .input = FormField::Input::Choice,
        .choices = {{"",
            isEvident ? formatText(I18n::tr("By the port: %1"), {evident->program}) : I18n::tr("Not chosen")}},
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
    const auto jobs = listJobs(context.server);
    const bool joinsJob = context.name.empty() && !name.empty() && std::ranges::contains(jobs, name);
    std::vector<FormField> out{
        {.key = nameField,
            .label = I18n::tr("Job"),
            .placeholder = "node",
            .hint = joinsJob ? I18n::tr("This job exists. It gets these addresses, with their own labels.") : "",
            .problem = joinsJob ? "" : findNameProblem(name, context, jobs)},
        {.key = "addresses",
            .label = I18n::tr("Addresses"),
            .input = FormField::Input::Lines,
            .placeholder = "web1.example.org:9100",
            .hint = I18n::tr("Paste a list of host:port. The lab simulates them, and contacts none."),
            .problem = findAddressesProblem(
                context, joinsJob ? name : context.name, splitAddressList(formValue(values, "addresses")))},
        makeExporterField(values), makeLabelsField(values, {"job", deploy::exporterLabel}),
        {.key = "scheme",
            .label = I18n::tr("Scheme"),
            .input = FormField::Input::Choice,
            .choices = {{"http", "http"}, {"https", "https"}}},
        {.key = "path",
            .label = I18n::tr("Path"),
            .placeholder = "/metrics",
            .problem = isValidPath ? "" : I18n::tr("A path starts with a slash, as in /metrics.")}};
    if (formValue(values, "addresses").empty()) // discovered targets get no labels from here
        std::erase_if(out, [&](const FormField& field) {
            return (field.key == labelsField || field.key == exporterField) && !context.name.empty();
        });
    if (joinsJob)
        std::erase_if(out, [](const FormField& field) { return field.key == "scheme" || field.key == "path"; });
    if (const auto references = makeReferencesField(context, name))
        out.insert(out.begin() + 1, *references);
    return out;
}

std::string formatTargetItems(const std::vector<std::string>& addresses, const std::string& indent)
{
    std::string out;
    for (const std::string& address : addresses)
        out += indent + "- " + yaml::quoteScalar(address) + "\n";
    return out;
}

/// Removes `removed` from one list of targets, and appends `added`.
Status updateTargetList(edit::YamlEditor& file, const edit::YamlPath& group, const std::set<std::string>& removed,
    const std::vector<std::string>& added)
{
    constexpr std::size_t singleEditsMax = 10; // Each edit parses the whole file.
    const auto list = group / "targets";
    std::vector<std::string> wanted;
    std::vector<std::size_t> indices;
    const auto& items = itemsOf(file.at(group), "targets");
    for (std::size_t i = 0; i < items.size(); ++i) {
        if (removed.contains(items[i].scalar))
            indices.insert(indices.begin(), i);
        else
            wanted.push_back(items[i].scalar);
    }
    const bool keepsList = !wanted.empty() && indices.size() + added.size() <= singleEditsMax;
    if (indices.empty() && added.empty())
        return {};
    if (keepsList) {
        for (const std::string& address : added)
            HALAB_TRY(file.addItem(list, formatTargetItems({address}, {}), {}));
        for (const std::size_t index : indices)
            HALAB_TRY(file.removeItem(list / index, {}));
        return {};
    }
    wanted.insert(wanted.end(), added.begin(), added.end());
    if (wanted.empty() || file.at(group)->members.size() > 1)
        return setYamlSource(file, group, "targets", yaml::formatFlowList(wanted));
    // A group without other keys is written again, with one address on each line.
    const edit::YamlPath groups(group.begin(), group.end() - 1);
    const std::size_t index = std::stoul(group.back());
    HALAB_TRY(file.insertItem(groups, index + 1, "- targets:\n" + formatTargetItems(wanted, "  "), {}));
    return removeYamlItem(file, group);
}

/// Returns the new addresses for each static group. One that stands in the place of a removed address joins that one's
/// group, and so keeps its labels. Any other joins the group of the address above it.
std::map<std::size_t, std::vector<std::string>> assignToGroups(const deploy::ScrapeJob& job,
    const std::vector<std::string>& wanted, const std::set<std::string>& known, const std::set<std::string>& removed)
{
    const auto present = job.staticAddresses();
    std::vector<std::size_t> groups;
    for (std::size_t i = 0; i < job.staticGroups.size(); ++i)
        groups.insert(groups.end(), job.staticGroups[i].addresses.size(), i);
    std::map<std::string_view, std::size_t> positions;
    for (std::size_t i = 0; i < present.size(); ++i)
        positions.try_emplace(present[i], i);
    std::map<std::size_t, std::vector<std::string>> out;
    std::size_t next = 0;
    for (const std::string& address : wanted) {
        if (positions.contains(address))
            next = positions.at(address) + 1;
        if (known.contains(address))
            continue;
        if (next < present.size() && removed.contains(present[next]))
            ++next;
        out[next == 0 ? 0 : groups[next - 1]].push_back(address);
    }
    return out;
}

Status writeAddresses(edit::YamlEditor& file, const deploy::ScrapeJob& job, const FormChange& change)
{
    const auto before = splitAddressList(formValue(change.before, "addresses")), present = job.staticAddresses();
    const auto wanted = splitAddressList(change.after.at("addresses"));
    std::set<std::string> removed(before.begin(), before.end()), known = removed;
    known.insert(present.begin(), present.end());
    for (const std::string& address : wanted)
        removed.erase(address);
    auto added = assignToGroups(job, wanted, known, removed);
    const std::size_t groups = job.staticGroups.size();
    if (groups == 0)
        return appendListItem(file, job.path / "static_configs", "- targets:\n" + formatTargetItems(added[0], "  "));
    for (std::size_t i = 0; i < groups; ++i)
        HALAB_TRY(updateTargetList(file, job.path / "static_configs" / i, removed, added[i]));
    return {};
}

/// Replaces each new address that leads to a server on one of the design's machines with that server's own address.
/// The export turns it back, and it stays right when the server moves.
FormChange withServerAddresses(const ClusterDesign& design, FormChange change)
{
    auto addresses = splitAddressList(change.after.at("addresses"));
    const auto stored = splitAddressList(formValue(change.before, "addresses"));
    for (const NodeSpec& node : design.nodes) {
        const MachineSpec* machine = design.site.machine(node.machine);
        if (!machine || design.origin == DesignOrigin::Deployment || mainConfigPathOf(node).empty())
            continue;
        for (const std::string& host : {machine->name, machine->address})
            if (const auto address = Endpoint{.host = host, .port = node.webPort}.toString();
                std::ranges::contains(addresses, address) && !std::ranges::contains(stored, address)) {
                std::ranges::replace(addresses, address, webAddressOf(node));
                change.after["addresses"] = joined(addresses, "\n");
            }
    }
    return change;
}

/// Returns the addresses, the labels and the exporter of a new part as an item of `static_configs`.
std::string formatStaticGroup(const FormValues& values, const std::string& indent)
{
    std::string labels = formatLabelMembers(values, indent + "    ");
    if (const std::string exporter = formValue(values, exporterField); !exporter.empty())
        labels += indent + "    " + deploy::exporterLabel + ": " + exporter + "\n";
    return indent + "- targets:\n" + formatTargetItems(splitAddressList(values.at("addresses")), indent + "  ") +
        (labels.empty() ? "" : indent + "  labels:\n" + labels);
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
    const FormChange change = withServerAddresses(design, typed);
    if (formValue(change.after, "references") == "rename")
        HALAB_TRY(renameJobReferences(design, change.name, change.after.at(nameField)));
    return editNodeConfig(*server, [&](edit::YamlEditor& file) -> Status {
        const edit::YamlPath jobs{"scrape_configs"};
        const std::string name = change.after.at(nameField), scheme = formValue(change.after, "scheme"),
                          path = formValue(change.after, "path");
        if (const auto existing = findJobNamed(file.root(), name); existing && change.isNew())
            return appendListItem(file, existing->path / "static_configs", formatStaticGroup(change.after, {}));
        if (change.isNew())
            return appendListItem(file, jobs,
                "- job_name: " + yaml::quoteScalar(name) + "\n" +
                    (scheme.empty() || scheme == "http" ? "" : "  scheme: " + scheme + "\n") +
                    (path.empty() ? "" : "  metrics_path: " + yaml::quoteScalar(path) + "\n") + "  static_configs:\n" +
                    formatStaticGroup(change.after, "  "));
        const auto job = findJobNamed(file.root(), change.name);
        HALAB_TRY(job);
        if (change.changes(nameField))
            HALAB_TRY(setYamlText(file, job->path, "job_name", name));
        if (change.changes("scheme"))
            HALAB_TRY(setYamlText(file, job->path, "scheme", scheme == "http" ? "" : scheme));
        if (change.changes("path"))
            HALAB_TRY(setYamlText(file, job->path, "metrics_path", path));
        if (change.changes("addresses"))
            HALAB_TRY(writeAddresses(file, *job, change));
        const auto groups = job->path / "static_configs";
        for (std::size_t i = 0; i < itemsOf(file.at(groups)).size(); ++i) {
            HALAB_TRY(writeLabelChanges(file, groups / i, change));
            HALAB_TRY(writeExporter(file, groups / i, change));
        }
        return {};
    });
}

Status removeJob(ClusterDesign& /*design*/, NodeSpec& server, const std::string& name)
{
    return editNodeConfig(server, [&](edit::YamlEditor& file) -> Status {
        const auto job = findJobNamed(file.root(), name);
        HALAB_TRY(job);
        return removeYamlItem(file, job->path);
    });
}

} // namespace

const FormDefinition targetsForm{.kind = PartKind::Targets,
    .keyword = "targets",
    .serverKind = NodeKind::Prometheus,
    .list = listJobs,
    .read = readJob,
    .fields = listJobFields,
    .write = writeJob,
    .remove = removeJob};

} // namespace halab::lab

#include "cluster/design/forms/design_form.h"

#include "alertmanager/config/config.h"
#include "base/append_unique.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/design_links.h"
#include "cluster/design/forms/form_definition.h"
#include "cluster/design/forms/scrape_jobs.h"
#include "cluster/design/link_settings.h"
#include "cluster/design/mock_nodes.h"
#include "cluster/nodes/kinds.h"
#include "cluster/nodes/names.h"
#include "cluster/nodes/release.h"
#include "cluster/nodes/services.h"
#include "prometheus/config/rule_file.h"
#include "prometheus/config/skip_unsupported.h"
#include "redact/messages.h"
#include "settings/severities.h"

#include <algorithm>
#include <array>

namespace halab::lab {

namespace {

constexpr std::array formDefinitions{
    &machineForm, &targetsForm, &receiverForm, &ruleForm, &serverForm, &probeForm, &inhibitionForm};
constexpr std::size_t fieldBytesMax = 100'000;

const FormDefinition& definitionOf(PartKind kind)
{
    return **std::ranges::find(formDefinitions, kind, &FormDefinition::kind);
}

/// Returns the servers that have the part, or that would get it. For a server's form, that server comes first.
std::vector<std::string> findServersOfPart(const ClusterDesign& design, const DesignPart& part)
{
    const FormDefinition& definition = definitionOf(part.kind);
    const auto selected = std::ranges::find(design.nodes, part.name, &NodeSpec::name);
    std::vector<std::string> out;
    for (const NodeSpec& node : design.nodes) {
        const bool hasPart = part.kind == PartKind::Server
            ? selected != design.nodes.end() && node.kind == selected->kind
            : node.kind == definition.serverKind &&
                (part.name.empty() || std::ranges::contains(definition.list(node), part.name));
        if (hasPart)
            out.insert(part.kind == PartKind::Server && node.name == part.name ? out.begin() : out.end(), node.name);
    }
    return out;
}

NodeSpec& nodeOfDesign(ClusterDesign& design, const std::string& name)
{
    return *std::ranges::find(design.nodes, name, &NodeSpec::name);
}

/// Returns the error with which the node's own release would refuse its flags or files.
Status validateServerFiles(const NodeSpec& node)
{
    HALAB_TRY(kindOf(node.kind).validateArguments(node.arguments));
    const auto path = mainConfigPathOf(node);
    if (path.empty())
        return {};
    const std::string file(fileNameOf(path));
    if (node.kind == NodeKind::Alertmanager) {
        HALAB_TRY(alertmanager::loadConfig(node.files.at(path), file, alertmanagerReleaseOf(node)));
        return {};
    }
    const auto& traits = prometheusReleaseOf(node);
    std::vector<std::string> skipped;
    HALAB_TRY(prometheus::readConfigSkippingUnsupported(node.files.at(path), file, skipped, traits));
    for (const auto& [other, text] : node.files)
        if (const auto root = other == path ? yaml::Node() : yaml::load(text, other, yaml::Dialect::GoV2);
            root && root->find("groups"))
            HALAB_TRY(prometheus::readRuleFile(text, fileNameOf(other), traits, *traits.semantics));
    return {};
}

/// Fails if a server that could load its files in `before` no longer can.
Status checkServersStillLoad(const std::vector<NodeSpec>& before, const std::vector<NodeSpec>& after)
{
    const NodeSpec* checked = nullptr;
    const auto isSame = [](const NodeSpec& first, const NodeSpec& second) {
        return first.files == second.files && first.arguments == second.arguments;
    };
    for (const NodeSpec& node : after) {
        const auto old = std::ranges::find(before, node.name, &NodeSpec::name);
        if (old == before.end() || isSame(*old, node) || (checked && isSame(*checked, node)))
            continue;
        checked = &node;
        if (const auto loads = validateServerFiles(node); !loads && validateServerFiles(*old))
            return fail(ErrorKind::InvalidInput,
                formatText(I18n::tr("%1 would refuse this: %2"),
                    {node.name, redact::redactMessage(loads.error().message, redact::findSecretsInFiles(node.files))}));
    }
    return {};
}

/// Removes the lab's own targets and receivers to which the edit has removed the last link.
void removeReplacedNodes(const std::vector<NodeSpec>& before, std::vector<NodeSpec>& nodes, PartKind part)
{
    const NodeKind kind = part == PartKind::Targets ? NodeKind::Target : NodeKind::Receiver;
    if ((part != PartKind::Targets && part != PartKind::Receiver) ||
        !std::ranges::contains(nodes, kind, &NodeSpec::kind))
        return;
    const auto oldLinks = listDesignLinks(before), links = listDesignLinks(nodes);
    std::erase_if(nodes, [&](const NodeSpec& node) {
        return node.kind == kind && std::ranges::contains(oldLinks, node.name, &DesignLink::to) &&
            !std::ranges::contains(links, node.name, &DesignLink::to);
    });
}

/// Returns the servers whose files an edit changes.
Result<std::vector<std::string>> chooseServers(
    const ClusterDesign& design, const DesignPart& part, const std::string& onlyNode)
{
    auto out = findServersOfPart(design, part);
    std::erase_if(out, [&](const std::string& name) { return !onlyNode.empty() && name != onlyNode; });
    if (out.empty())
        return fail(ErrorKind::NotFound, formatText(I18n::tr("No server has “%1”."), {part.name}));
    return out;
}

FormValues readStoredValues(const ClusterDesign& design, const DesignPart& part, const NodeSpec& server)
{
    return definitionOf(part.kind).read({.design = design, .server = server, .name = part.name});
}

} // namespace

std::string formValue(const FormValues& values, const std::string& key)
{
    const auto found = values.find(key);
    return found == values.end() ? std::string() : found->second;
}

std::string findNameProblem(const std::string& name, const FormContext& context, const std::vector<std::string>& names)
{
    constexpr std::size_t lengthMax = 100;
    if (name.empty() || name.size() > lengthMax || std::ranges::any_of(name, [](unsigned char c) { return c < ' '; }))
        return I18n::tr("Enter a name of up to 100 characters.");
    return name != context.name && std::ranges::contains(names, name)
        ? formatText(I18n::tr("The name “%1” is already in use."), {name})
        : std::string();
}

std::string findDurationProblem(const std::string& text)
{
    return text.empty() || parseDuration(text) ? std::string()
                                               : I18n::tr("Write a number and a unit, such as 30s, 5m, 4h or 15d.");
}

FormValues DesignForm::values() const
{
    FormValues out;
    for (const FormField& field : fields)
        out[field.key] = field.value;
    return out;
}

const FormField* DesignForm::firstProblem() const
{
    const auto found = std::ranges::find_if(fields, [](const FormField& field) { return !field.problem.empty(); });
    return found == fields.end() ? nullptr : &*found;
}

DesignForm readForm(
    const ClusterDesign& design, const DesignPart& part, const FormValues& typed, const std::string& onlyNode)
{
    DesignForm out{.fields = {}, .replicas = findServersOfPart(design, part)};
    const bool exists =
        part.kind == PartKind::Machine ? design.site.machine(part.name) != nullptr : !out.replicas.empty();
    if (!exists && (!part.name.empty() || part.kind == PartKind::Server))
        return out;
    const NodeSpec none;
    const NodeSpec& server = out.replicas.empty()
        ? none
        : *std::ranges::find(design.nodes,
              std::ranges::contains(out.replicas, onlyNode) ? onlyNode : out.replicas.front(), &NodeSpec::name);
    const FormContext context{
        .design = design, .server = server, .name = part.name, .preset = formValue(typed, presetField)};
    const FormValues stored = definitionOf(part.kind).read(context);
    FormValues values = stored;
    for (const auto& [key, value] : typed)
        values[key] = trimSpace(value.substr(0, fieldBytesMax));
    out.fields = definitionOf(part.kind).fields(context, values);
    for (FormField& field : out.fields) {
        field.value = formValue(values, field.key);
        if (field.input == FormField::Input::Choice &&
            !std::ranges::contains(field.choices, field.value, &FormField::Choice::value))
            field.problem = I18n::tr("Choose an entry of the list.");
        else if (formValue(typed, field.key).size() > fieldBytesMax)
            field.problem = I18n::tr("This text is too long.");
        // What the files have already is not the form's concern.
        if (!part.name.empty() && stored.contains(field.key) && stored.at(field.key) == field.value)
            field.problem.clear();
    }
    return out;
}

Result<std::string> writeForm(
    ClusterDesign& design, const DesignPart& part, const FormValues& values, const std::string& onlyNode)
{
    const DesignForm form = readForm(design, part, values, onlyNode);
    if (form.fields.empty())
        return fail(ErrorKind::NotFound, formatText(I18n::tr("The cluster has no “%1”."), {part.name}));
    if (const FormField* field = form.firstProblem())
        return fail(ErrorKind::InvalidInput, field->label + ": " + field->problem);
    const FormDefinition& definition = definitionOf(part.kind);
    FormChange change{.name = part.name, .before = {}, .after = form.values()};
    std::string name = part.kind == PartKind::Server ? part.name : formValue(change.after, nameField);
    if (definition.nameOf)
        name = definition.nameOf(change.after);
    if (part.kind == PartKind::Machine) {
        change.before = readStoredValues(design, part, {});
        HALAB_TRY(definition.write(design, nullptr, change));
        return name;
    }
    const auto servers = chooseServers(design, part, onlyNode);
    HALAB_TRY(servers);
    const auto before = design.nodes;
    change.before = readStoredValues(design, part, nodeOfDesign(design, servers->front()));
    for (const std::string& server : *servers) {
        change.isSelected = server == part.name;
        HALAB_TRY(definition.write(design, &nodeOfDesign(design, server), change));
    }
    HALAB_TRY(checkServersStillLoad(before, design.nodes));
    if (!change.isNew())
        removeReplacedNodes(before, design.nodes, part.kind);
    return name;
}

Status removeDesignPart(ClusterDesign& design, const DesignPart& part, const std::string& onlyNode)
{
    const FormDefinition& definition = definitionOf(part.kind);
    if (!definition.remove || part.name.empty())
        return fail(ErrorKind::InvalidInput, "name a job, a receiver or a rule");
    const auto servers = chooseServers(design, part, onlyNode);
    HALAB_TRY(servers);
    const auto before = design.nodes;
    for (const std::string& server : *servers)
        HALAB_TRY(definition.remove(design, nodeOfDesign(design, server), part.name));
    HALAB_TRY(checkServersStillLoad(before, design.nodes));
    removeReplacedNodes(before, design.nodes, part.kind);
    return {};
}

std::vector<std::string> listDesignParts(const ClusterDesign& design, PartKind kind)
{
    const FormDefinition& definition = definitionOf(kind);
    std::vector<std::string> out;
    if (kind == PartKind::Machine)
        std::ranges::transform(design.site.machines, std::back_inserter(out), &MachineSpec::name);
    for (const NodeSpec& node : design.nodes) {
        if (kind == PartKind::Server && (node.kind == NodeKind::Prometheus || node.kind == NodeKind::Alertmanager))
            out.push_back(node.name);
        if (node.kind == definition.serverKind)
            for (const std::string& name : definition.list(node))
                appendUnique(out, name);
    }
    return out;
}

std::vector<std::pair<DesignPart, std::string>> listNodesOfParts(const std::vector<NodeSpec>& nodes)
{
    const NodeNameResolver names(nodes);
    std::vector<std::pair<DesignPart, std::string>> out;
    for (const NodeSpec& server : nodes) {
        const auto add = [&](const std::string& address, const DesignPart& part) {
            for (const std::string& node : names.resolve(server, address))
                if (!std::ranges::contains(out, std::pair(part, node)))
                    out.emplace_back(part, node);
        };
        if (server.kind == NodeKind::Alertmanager)
            for (const auto& service : notificationEndpointsOf(server, mainConfigPathOf(server)))
                for (const std::string& receiver : service.receivers)
                    add(service.endpoint.toString(), {.kind = PartKind::Receiver, .name = receiver});
        if (server.kind == NodeKind::Prometheus)
            for (const deploy::ScrapeJob& job : readJobsOf(server))
                for (const std::string& address : job.scrapedAddresses())
                    add(address,
                        {.kind = isProbeJob(job) ? PartKind::Probe : PartKind::Targets, .name = job.name.value});
    }
    return out;
}

std::vector<DesignPart> findPartsOfNode(const std::vector<NodeSpec>& nodes, const std::string& node)
{
    const auto spec = std::ranges::find(nodes, node, &NodeSpec::name);
    if (spec == nodes.end())
        return {};
    if (spec->kind == NodeKind::Prometheus || spec->kind == NodeKind::Alertmanager)
        return {{.kind = PartKind::Server, .name = node}};
    std::vector<DesignPart> out;
    for (const auto& [part, name] : listNodesOfParts(nodes))
        if (name == node && spec->kind == (part.kind == PartKind::Receiver ? NodeKind::Receiver : NodeKind::Target))
            out.push_back(part);
    return out;
}

std::optional<std::string> findUrgentSeverity(const ClusterDesign& design)
{
    const auto server = std::ranges::find(design.nodes, NodeKind::Alertmanager, &NodeSpec::kind);
    const std::string routed =
        server == design.nodes.end() ? "" : deploy::findRoutedUrgentSeverity(readRoutesOf(*server));
    return routed.empty() ? std::nullopt : std::optional(routed);
}

std::optional<NodeKind> serverKindOf(PartKind kind) { return definitionOf(kind).serverKind; }

DesignEdit makePartEdit(const char* verb, const DesignPart& part, FormValues values, std::string onlyNode)
{
    return {.verb = verb,
        .name = part.name,
        .part = std::string(definitionOf(part.kind).keyword),
        .values = std::move(values),
        .onlyNode = std::move(onlyNode)};
}

Result<DesignPart> partOfEdit(const DesignEdit& edit)
{
    for (const FormDefinition* definition : formDefinitions)
        if (definition->keyword == edit.part)
            return DesignPart{.kind = definition->kind, .name = edit.name};
    return fail(ErrorKind::InvalidInput, "“" + edit.part + "” is no kind of part");
}

} // namespace halab::lab

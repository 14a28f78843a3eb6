#include "cluster/design/forms/scrape_jobs.h"

#include "base/i18n.h"
#include "base/text.h"
#include "base/yaml_access.h"
#include "base/yaml_writer.h"
#include "cluster/design/forms/job_references.h"
#include "cluster/design/forms/yaml_settings.h"
#include "cluster/design/link_settings.h"

#include <algorithm>

namespace halab::lab {

std::vector<std::string> listJobNames(const NodeSpec& server)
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

bool isProbeJob(const deploy::ScrapeJob& job) { return job.exporterAddress && job.metricsPath == "/probe"; }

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

Status removeJob(ClusterDesign& /*design*/, NodeSpec& server, const std::string& name)
{
    return editNodeConfig(server, [&](edit::YamlEditor& file) -> Status {
        const auto job = findJobNamed(file.root(), name);
        HALAB_TRY(job);
        return removeYamlItem(file, job->path);
    });
}

Status copyJob(ClusterDesign& design, NodeSpec& server, const std::string& name)
{
    for (const NodeSpec& owner : design.nodes) {
        const auto config = loadMainConfig(owner).value_or(yaml::Node());
        const auto job = findJobNamed(config, name);
        if (!job || &owner == &server)
            continue;
        // Replicas that differ only in this job get the same text again, with its comments and its order.
        const std::string path = mainConfigPathOf(server);
        if (NodeSpec rest = owner; mainConfigPathOf(owner) == path && removeJob(design, rest, name) &&
            rest.files.at(path) == server.files.at(path)) {
            server.files[path] = owner.files.at(path);
            return {};
        }
        yaml::Node list;
        list.kind = yaml::Node::Kind::Sequence;
        list.items = {*nodeAt(config, job->path)};
        return editNodeConfig(server,
            [&](edit::YamlEditor& file) { return appendListItem(file, {"scrape_configs"}, yaml::formatYaml(list)); });
    }
    return fail(ErrorKind::NotFound, formatText(I18n::tr("No server has “%1”."), {name}));
}

} // namespace halab::lab

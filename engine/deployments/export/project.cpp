#include "export/project.h"

#include "base/json.h"
#include "base/text.h"
#include "export/plan.h"

#include <algorithm>

namespace halab::exports {

namespace {

constexpr int projectSettingsVersion = 1;

/// A secret URL stays in its file below secrets/, and the settings have that file's path.
std::string referenceToUrl(const ExportPlan& plan, const std::string& url)
{
    const auto secret = std::ranges::find(plan.givenSecrets, url, &GivenSecret::url);
    if (secret != plan.givenSecrets.end())
        return secret->path;
    return redact::isSecretWebhookUrl(url) ? std::string() : url;
}

} // namespace

std::map<std::string, std::string> makeProjectFiles(const ExportTarget& target, const ExportPlan& plan)
{
    const ExportOptions& options = *plan.options;
    if (options.designFiles.empty())
        return {};
    std::map<std::string, std::string> out;
    redact::Redactor redactor = plan.redactor;
    for (const auto& [path, text] : options.designFiles)
        out[std::string(projectDesignFolder) + path] = redactor.redactFile(path, text);
    json::Writer settings;
    settings.beginObject().key("halab-export").integer(projectSettingsVersion).field("target", target.name);
    settings.field("name", options.name).field("namespace", options.nameSpace);
    settings.key("machines").beginObject();
    for (std::size_t i = 0; i < std::min(options.machineAddresses.size(), plan.machineCount()); ++i)
        if (const std::string& address = options.machineAddresses[i];
            address != plan.machinePlacements[i].address && !address.starts_with("192.0.2.")) // an example
            settings.field(plan.machineNames[i], address);
    settings.endObject().field("labTimings", options.keepLabTimings).field("sampleJobs", options.keepsSampleJobs);
    settings.field("notifications", referenceToUrl(plan, options.notificationUrl));
    settings.field("heartbeat", referenceToUrl(plan, options.heartbeatUrl)).endObject();
    out[std::string(projectSettingsName)] = settings.take() + "\n";
    return out;
}

std::optional<ProjectSettings> readProjectSettings(
    const ProjectFileReader& readFile, const std::vector<ExportedMachine>& machines)
{
    const json::Value settings = json::parse(readFile(projectSettingsName)).value_or(json::Value());
    ProjectSettings out{.target = findExportTarget(settings["target"].text()), .options = {}};
    if (settings["halab-export"].numberOr(0) != projectSettingsVersion || out.target == nullptr)
        return std::nullopt;
    const auto readValid = [&](const json::Value& value, Status (*validate)(const std::string&)) {
        std::string text(value.text());
        if (text.starts_with(exportSecretsFolder) && !text.contains(".."))
            text = trimSpace(readFile(text));
        return validate(text) ? text : std::string();
    };
    out.options.name = readValid(settings["name"], validateExportName);
    out.options.nameSpace = readValid(settings["namespace"], validateNamespace);
    out.options.notificationUrl = readValid(settings["notifications"], validateReceiverUrl);
    out.options.heartbeatUrl = readValid(settings["heartbeat"], validateReceiverUrl);
    out.options.keepLabTimings = settings["labTimings"].boolOr(false);
    out.options.keepsSampleJobs = settings["sampleJobs"].boolOr(true);
    for (const ExportedMachine& machine :
        out.target->needsMachineAddresses ? machines : std::vector<ExportedMachine>()) {
        const std::string address = readValid(settings["machines"][machine.name], validateMachineAddress);
        out.options.machineAddresses.push_back(address.empty() ? machine.defaultAddress : address);
    }
    return out;
}

} // namespace halab::exports

#include "lab/loading/incident_catalog.h"

#include "base/text.h"
#include "base/yaml_access.h"
#include "exercise/translation.h"

#include <algorithm>
#include <charconv>
#include <map>

namespace halab::lab {

namespace {

template <typename Number> Number parseCauseNumber(const std::string& text)
{
    Number out = 1;
    std::from_chars(text.data(), text.data() + text.size(), out);
    return out;
}

std::string findComplaintName(const yaml::Node& section, const std::string& complaint)
{
    const auto* complaints = section.find("complaints");
    const auto* entry = complaints != nullptr ? complaints->find(complaint) : nullptr;
    const auto* name = entry != nullptr ? entry->find("name") : nullptr;
    return name != nullptr ? name->scalar : complaint;
}

/// Gives each cause that has no name those of its faults, or else its ID.
void completeCauseNames(
    std::vector<IncidentCause>& causes, const std::map<std::string, std::vector<std::string>>& faults)
{
    std::map<std::string, std::string> names;
    for (const auto& cause : causes)
        names[cause.id] = cause.name.empty() ? cause.id : cause.name;
    for (auto& cause : causes) {
        const auto parts = faults.find(cause.id);
        cause.name = cause.name.empty() && parts != faults.end()
            ? joined(parts->second, " + ", [&](const std::string& id) { return names[id]; })
            : names[cause.id];
    }
}

std::vector<IncidentCase> listCases(const yaml::Node& section, std::vector<IncidentCause> causes,
    const std::map<std::string, std::string>& complaintNames)
{
    std::ranges::sort(causes, {}, [](const IncidentCause& cause) { return rankCause(cause.id, 0); }); // tells nothing
    std::vector<IncidentCase> out;
    static const yaml::Node none;
    const auto valueOf = [](const yaml::Node& map, const char* key) -> const yaml::Node& {
        return map.find(key) != nullptr ? *map.find(key) : none;
    };
    for (const auto& [id, entry] : valueOf(section, "cases").members) {
        const auto others = std::ranges::stable_partition(
            causes, [&](const IncidentCause& cause) { return cause.caseId == id.scalar; });
        if (others.begin() != causes.begin())
            out.push_back({.title = valueOf(entry, "title").scalar,
                .story = valueOf(entry, "story").scalar,
                .variants = {causes.begin(), others.begin()}});
        causes.erase(causes.begin(), others.begin());
    }
    for (const auto& cause : causes)
        out.push_back({.title = complaintNames.at(cause.id), .story = {}, .variants = {cause}});
    return out;
}

} // namespace

std::vector<std::string> listCauseIds(const Disk& disk, const std::string& labFolder)
{
    constexpr std::string_view extension = ".yaml";
    std::vector<std::string> ids;
    for (const auto& name : disk.list(labFolder + "/causes"))
        if (name.ends_with(extension) && !name.starts_with('.'))
            ids.push_back(name.substr(0, name.size() - extension.size()));
    std::ranges::sort(ids);
    return ids;
}

Result<CauseFile> CauseFile::read(LabFiles& files, const std::string& labFolder, const std::string& id)
{
    const auto source = "causes/" + id + ".yaml", path = labFolder + '/' + source;
    const auto text = files.read(source);
    if (!text)
        return fail(text.error().kind, path + ' ' + text.error().message);
    auto root = yaml::load(*text, path);
    HALAB_TRY(root);
    CauseFile out{.cause = {.id = id}, .path = path, .root = std::move(*root)};
    out.cause.exercise = out.scalar("exercise");
    out.cause.caseId = out.scalar("case");
    out.cause.firstNumber = parseCauseNumber<std::uint64_t>(out.scalar("first_number"));
    out.cause.level = parseCauseNumber<int>(out.scalar("level"));
    return out;
}

std::string CauseFile::scalar(const char* key) const
{
    const auto* value = root.find(key);
    return value != nullptr ? value->scalar : std::string();
}

Result<IncidentCatalog> loadIncidentCatalog(const Disk& disk, const std::string& labFolder, const std::string& language)
{
    const auto ids = listCauseIds(disk, labFolder);
    auto noIncidents = fail(ErrorKind::NotFound, labFolder + " has no incidents");
    if (ids.empty() || ids.size() > CauseFile::countMax)
        return noIncidents;
    LabFiles files(disk, labFolder);
    const auto file = labFolder + "/lab.yaml";
    const auto root = files.readExercise().and_then([&](const std::string& text) { return yaml::load(text, file); });
    HALAB_TRY(root);
    const auto* section = root->find("incidents");
    if (section == nullptr)
        return noIncidents;
    const auto translation = loadTranslation(disk, file, language).value_or(nullptr);
    const auto shown = [&](const std::string& text) { return translation ? translation->translate(text) : text; };
    IncidentCatalog out;
    for (const auto& level : yaml::itemsOf(section, "levels"))
        out.levels.push_back(shown(level.scalar));
    out.levels.resize(std::max<std::size_t>(1, out.levels.size()));
    std::map<std::string, std::vector<std::string>> faults;
    std::map<std::string, std::string> complaintNames;
    for (const auto& id : ids) {
        const auto causeFile = CauseFile::read(files, labFolder, id);
        HALAB_TRY(causeFile);
        auto& cause = out.causes.emplace_back(causeFile->cause);
        cause.level = std::clamp(cause.level, 1, static_cast<int>(out.levels.size()));
        cause.name = shown(causeFile->scalar("name"));
        complaintNames[id] = findComplaintName(*section, causeFile->scalar("complaint"));
        for (const auto& part : yaml::itemsOf(&causeFile->root, "faults"))
            faults[id].push_back(part.scalar);
    }
    completeCauseNames(out.causes, faults);
    out.cases = listCases(*section, out.causes, complaintNames);
    for (auto& one : out.cases) {
        one.title = shown(one.title);
        one.story = shown(one.story);
    }
    return out;
}

} // namespace halab::lab

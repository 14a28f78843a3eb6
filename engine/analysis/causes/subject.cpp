#include "analysis/causes/subject.h"

#include "base/edit/text_edit.h"
#include "base/words.h"
#include "check/server_facts.h"
#include "cluster/design/lab_text.h"
#include "deploy/paths.h"
#include "deploy/sources/lab.h"
#include "deploy/sources/variants.h"
#include "deploy/yaml_values.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <algorithm>
#include <set>

namespace halab::deploy {

namespace subject_detail {

/// The base of relative paths on the in-memory disk. It is deep enough for "../../labs/x/../../conf".
constexpr std::string_view memoryFolder = "/a/a/a/a/a/a/a/a/a/a/a/a/a/a/a/a";

/// Fails unless there are both a Prometheus and an Alertmanager, and all their configurations were read.
Status checkRead(const Deployment& deployment)
{
    for (const Kind kind : {Kind::Prometheus, Kind::Alertmanager}) {
        const auto servers = deployment.ofKind(kind);
        if (servers.empty())
            return fail(ErrorKind::NotFound,
                filled(Words::tr("No %1 was read. A drill needs both a Prometheus and an Alertmanager."),
                    {lint::kindName(kind, 1)}));
        for (const Server* server : servers)
            if (!server->prometheus && !server->alertmanager)
                return fail(ErrorKind::NotFound,
                    filled(Words::tr("The configuration of %1 was not read. A drill needs that of each server."),
                        {server->name}));
    }
    return {};
}

const yaml::Node* keyIn(const yaml::Node* map, std::string_view name)
{
    for (std::size_t i = 0; map != nullptr && i < map->members.size(); ++i)
        if (map->members[i].key.scalar == name)
            return &map->members[i].key;
    return nullptr;
}

/// Points the locations of the server, its flags and its volume at the lines of lab.yaml that define them.
void placeInLab(Server& server, const yaml::Node& root, const std::string& file, const std::string& timing)
{
    const auto* topology = memberOf(&root, "topology");
    const auto* nodes = memberOf(topology, "nodes");
    const auto* node = memberOf(nodes, server.name);
    const std::string kind = textOf(memberOf(node, "kind"), file).value;
    const auto* usual = memberOf(memberOf(topology, "defaults"), kind);
    const auto* timed = memberOf(memberOf(memberOf(&root, "timings"), timing), "args");
    const auto first = [&](std::initializer_list<const yaml::Node*> maps, std::string_view name) {
        for (const yaml::Node* map : maps)
            if (const auto* key = keyIn(map, name))
                return placeOf(*key, file);
        return Place{.file = file};
    };
    server.place = first({nodes}, server.name);
    server.data.place = first({node, usual}, "volume");
    for (Flag& flag : server.flags)
        flag.value.place = first(
            {memberOf(timed, server.name), memberOf(timed, kind), memberOf(node, "args"), memberOf(usual, "args")},
            flag.name);
}

/// Builds the drill input from a loaded exercise. `folder` is the lab's path as the user gave it.
Result<Subject> ofExercise(Result<lab::Exercise> exercise, const std::string& folder)
{
    HALAB_TRY(exercise);
    const std::string file = pathFrom(folder, "lab.yaml");
    const auto root = yaml::load(exercise->text, file);
    HALAB_TRY(root);
    Subject out;
    out.lab = {.folder = folder, .timing = exercise->timing};
    out.reading.files[file] = exercise->text;
    for (const auto& [source, text] : exercise->material)
        out.reading.files[pathFrom(folder, source)] = text;
    out.reading.deployment = deploymentOf(exercise->nodes, folder, exercise->site);
    for (Server& server : out.reading.deployment.servers) {
        placeInLab(server, *root, file, exercise->timing);
        out.servers[server.name] = server.name;
    }
    out.cluster = {.nodes = exercise->nodes, .site = exercise->site, .notes = lab::notesOf(exercise->text)};
    if (!exercise->isCluster())
        out.cluster.notes = {
            filled(Words::tr("The lab has its files and flags from before the first step, with the timing %1."),
                {exercise->timing})};
    return out;
}

Result<Subject> ofTexts(const edit::FileTexts& texts, const Subject::Lab& lab)
{
    const auto world = makeSimulatedWorld();
    Disk& disk = world->addHost({.name = "reader"}).disk();
    for (const auto& [name, text] : texts)
        HALAB_TRY(disk.replace(pathFrom(memoryFolder, name), text));
    auto exercise = lab::loadExercise(disk, pathFrom(memoryFolder, lab.folder.empty() ? "." : lab.folder), lab.timing);
    if (!exercise)
        if (const std::string name(below(memoryFolder, exercise.error().file)); !name.empty())
            exercise.error().file = name;
    return ofExercise(std::move(exercise), lab.folder);
}

} // namespace subject_detail

Result<Subject> subjectOf(Deployment deployment, ClusterNodes cluster)
{
    HALAB_TRY(subject_detail::checkRead(deployment));
    std::set<std::string> unread, said;
    for (const ListedGap& listed : gapsOf(deployment))
        if (listed.gap.why != Gap::Why::Assumed)
            unread.insert(asLine(listed));
    Subject out;
    for (const std::string& note : cluster.notes)
        if (said.insert(note).second) // Several nodes can produce the same note.
            (unread.contains(note) ? out.notRead : out.cluster.notes).push_back(note);
    out.cluster.nodes = std::move(cluster.nodes);
    out.cluster.site = std::move(cluster.site);
    out.servers = std::move(cluster.serverNames);
    out.reading.deployment = std::move(deployment);
    return out;
}

Result<Subject> subjectOf(const Reading& reading)
{
    auto deployment = oneDeploymentOf(reading);
    HALAB_TRY(deployment);
    std::set<std::string> carried; // Servers whose data survives every restart.
    for (Server& server : deployment->servers)
        if (server.kind != Kind::Other && server.data.isCarriedOver) {
            server.data.outlivesServer = Answer::Yes;
            carried.insert(server.name);
        }
    auto cluster = nodesOf(*deployment);
    HALAB_TRY(cluster);
    auto out = subjectOf(std::move(*deployment), std::move(*cluster));
    HALAB_TRY(out);
    if (!carried.empty())
        out->notRead.push_back(
            filled(Words::tr("“docker compose down”, after which the data of %1 are gone."), {joined(carried)}));
    out->reading.files = reading.files;
    out->reading.unread = reading.unread;
    out->reading.alone = reading.alone;
    return out;
}

Result<Subject> subjectOfLab(const Disk& disk, const std::string& folder, const std::string& timing)
{
    return subject_detail::ofExercise(lab::loadExercise(disk, folder, timing), folder);
}

Result<Subject> subjectOfLab(const std::map<std::string, std::string>& files, const std::string& timing)
{
    return subject_detail::ofTexts(files, {.folder = {}, .timing = timing});
}

Result<Subject> repaired(const Subject& subject, const std::vector<edit::TextEdit>& edits)
{
    auto texts = edit::withEdits(subject.reading.files, edits);
    HALAB_TRY(texts);
    if (subject.lab)
        return subject_detail::ofTexts(*texts, *subject.lab);
    return subjectOf(readDeployment(
        Files{.texts = std::move(*texts), .unread = subject.reading.unread, .alone = subject.reading.alone}));
}

} // namespace halab::deploy

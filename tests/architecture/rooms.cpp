#include "architecture/rooms.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

namespace halab::test {

namespace {

/// The layers of one module, lowest first. A layer lists subfolders and the stems of top-level files. Entries of the
/// same layer must not include each other.
struct Room {
    std::string_view folder; ///< relative to the source root, e.g. "engine/lab/"
    std::string_view prefix; ///< e.g. "lab/"
    std::vector<std::vector<std::string_view>> floors;
};

const std::vector<Room>& rooms()
{
    static const std::vector<Room> all{
        {"app/", "", {{"common"}, {"cli"}, {"gui", "main"}, {"window_main"}}},
        {"app/gui/", "gui/",
            {{"kit"}, {"session"}, {"views"}, {"inspector", "learn"}, {"workspace"}, {"teach", "operate"}, {"shell"}}},
        {"app/gui/kit/", "gui/kit/", {{"theme", "charts"}, {"platform"}, {"widgets"}}},
        {"app/gui/views/", "gui/views/", {{"topology", "timeline", "events", "accessibility", "story"}, {"sequence"}}},
        {"app/gui/inspector/", "gui/inspector/",
            {{"pages", "expression"}, {"configuration", "query"}, {"figures"}, {"panel"}}},
        {"app/gui/learn/", "gui/learn/", {{"guide", "course"}, {"report"}}},
        {"app/gui/workspace/", "gui/workspace/", {{"panes"}, {"runs", "recordings"}}},
        {"app/gui/teach/", "gui/teach/", {{"present"}, {"classroom"}}},
        {"app/gui/operate/", "gui/operate/", {{"cluster", "drill", "export", "watching", "sharing"}}},
        {"engine/cluster/", "cluster/", {{"nodes"}, {"design", "picture"}}},
        {"engine/lab/", "lab/",
            {{"silence_file"}, {"evidence", "saved_run"}, {"session"}, {"loading"}, {"predicates"}, {"checks"},
                {"words"}, {"runner"}, {"journal"}, {"recording", "pilot"}, {"live"}}},
        {"engine/deploy/", "deploy/",
            {{"place", "line", "paths", "written_block", "written_yaml"}, {"yaml_values", "edited_yaml", "gaps"},
                {"alertmanager_setup", "prometheus_setup", "placeholders"}, {"deployment"}, {"sources"},
                {"setups", "named_files", "collect", "document", "list_gaps", "secrets", "unread_files"}}},
        {"engine/analysis/", "analysis/", {{"lab_folder"}, {"running_lab", "cluster"}, {"causes"}, {"trial"}}},
        {"engine/alertmanager/", "alertmanager/",
            {
                {"traits", "defaults", "alert", "external_url", "record_wire", "timeinterval"},
                {"config", "template", "json", "records", "record_text", "alert_log"},
                {"gossip", "provider", "log_notice", "store_upkeep"},
                {"inhibit", "silence", "nflog", "options"},
                {"notify"},
                {"dispatch"},
                {"api"},
                {"generation"},
                {"server"},
            }},
        {"engine/prometheus/", "prometheus/",
            {
                {"traits", "place_url"},
                {"plain_words", "ticker", "relabel", "template", "result_json"},
                {"config", "storage", "phase", "query_log"},
                {"flags"},
                {"services", "agent"},
                {"discovery", "rules"},
                {"notifier", "scrape", "ruletest"},
                {"remote"},
                {"api"},
                {"server"},
            }},
    };
    return all;
}

/// Returns the first folder of `path`, or the stem of a bare file name: "gui/shell/lab_page.cpp" → "gui", "server.h" →
/// "server".
std::string_view partOf(std::string_view path)
{
    const auto slash = path.find('/');
    return slash == std::string_view::npos ? path.substr(0, path.find('.')) : path.substr(0, slash);
}

std::optional<std::size_t> floorOf(const Room& room, std::string_view path)
{
    const auto holds = [&](const auto& floor) { return std::ranges::find(floor, partOf(path)) != floor.end(); };
    const auto found = std::ranges::find_if(room.floors, holds);
    return found == room.floors.end() ? std::nullopt : std::optional<std::size_t>(found - room.floors.begin());
}

} // namespace

std::string checkRoom(std::string_view path, std::string_view header)
{
    for (const auto& room : rooms()) {
        if (!path.starts_with(room.folder))
            continue;
        const auto inside = path.substr(room.folder.size());
        const auto from = floorOf(room, inside);
        if (!from)
            return std::string(partOf(inside)) + " has no floor in " + std::string(room.folder);
        if (!header.starts_with(room.prefix))
            continue;
        const auto target = header.substr(room.prefix.size());
        const auto to = floorOf(room, target);
        if (!to || partOf(inside) == partOf(target) || *to < *from)
            continue;
        return std::string(inside) + " includes " + std::string(header) + ", which does not stand below it";
    }
    return {};
}

} // namespace halab::test

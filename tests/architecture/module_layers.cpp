#include "architecture/module_layers.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

namespace halab::test {

namespace {

/// The layers of one module, lowest first. A layer lists subfolders and the stems of top-level files. Entries of the
/// same layer must not include each other.
struct ModuleLayers {
    std::string_view folder; ///< The module's folder, relative to the source root, such as "engine/labs/lab/".
    std::string_view includePrefix; ///< The prefix of the module's headers in include directives, such as "lab/".
    std::vector<std::vector<std::string_view>> layers;
};

const std::vector<ModuleLayers>& layeredModules()
{
    static const std::vector<ModuleLayers> modules{
        {"app/", "", {{"common"}, {"cli"}, {"gui", "main"}, {"window_main"}}},
        {"app/gui/", "gui/",
            {{"kit"}, {"session"}, {"views"}, {"inspector", "learn"}, {"workspace"}, {"teach", "operate"}, {"shell"}}},
        {"app/gui/kit/", "gui/kit/", {{"theme", "charts"}, {"platform"}, {"widgets"}}},
        {"app/gui/views/", "gui/views/",
            {{"topology", "time_controls", "events", "accessibility", "manual"}, {"lanes"}, {"story", "sequence"},
                {"evidence"}}},
        {"app/gui/inspector/", "gui/inspector/",
            {{"pages", "expression"}, {"configuration", "query"}, {"figures"}, {"panel"}}},
        {"app/gui/learn/", "gui/learn/", {{"course"}, {"guide"}, {"report"}}},
        {"app/gui/workspace/", "gui/workspace/", {{"panes"}, {"runs", "recordings"}}},
        {"app/gui/teach/", "gui/teach/", {{"present"}, {"classroom"}}},
        {"app/gui/operate/", "gui/operate/",
            {{"verdict"}, {"cluster", "drill", "export", "watching", "sharing"}, {"pair"}, {"editor"}}},
        {"engine/labs/cluster/", "cluster/", {{"nodes"}, {"design", "picture"}}},
        {"engine/labs/lab/", "lab/",
            {{"silence_file", "silence_request", "action_wording", "design_state"}, {"evidence", "saved_run"},
                {"session", "prepared_run"}, {"loading"}, {"predicates"}, {"checks"}, {"words"}, {"runner"},
                {"journal", "demo"}, {"recording", "pilot"}, {"live"}}},
        {"engine/deployments/deploy/", "deploy/",
            {{"annotated_line", "image_user", "kubernetes_workload", "paths", "yaml_block"},
                {"yaml_editor", "gaps", "pair_files"}, {"placeholders", "platform_settings", "fields"}, {"deployment"},
                {"upstream_releases"}, {"sources"}, {"setups"}, {"pair_discovery"},
                {"referenced_files", "collect", "document", "list_gaps", "secrets", "unread_files"}, {"editing"}}},
        {"engine/servers/alertmanager/", "alertmanager/",
            {
                {"traits", "defaults", "alert", "external_url", "record_wire", "timeinterval"},
                {"config", "template", "json", "records", "record_text", "alert_log", "fingerprint_list"},
                {"gossip", "provider", "log_notice", "store_upkeep"},
                {"inhibit", "silence", "nflog", "options"},
                {"notify"},
                {"dispatch"},
                {"api"},
                {"generation"},
                {"held_alerts"},
                {"server"},
            }},
        {"engine/servers/prometheus/", "prometheus/",
            {
                {"traits", "target_url"},
                {"error_explanation", "ticker", "relabel", "template", "result_json"},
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
    return modules;
}

/// Returns the first folder of `path`, or the stem of a bare file name: "gui/shell/lab_page.cpp" → "gui", "server.h" →
/// "server".
std::string_view firstComponent(std::string_view path)
{
    const auto slash = path.find('/');
    return slash == std::string_view::npos ? path.substr(0, path.find('.')) : path.substr(0, slash);
}

std::optional<std::size_t> layerIndex(const ModuleLayers& layering, std::string_view path)
{
    const auto containsPath = [&](const auto& layer) { return std::ranges::contains(layer, firstComponent(path)); };
    const auto found = std::ranges::find_if(layering.layers, containsPath);
    return found == layering.layers.end() ? std::nullopt : std::optional<std::size_t>(found - layering.layers.begin());
}

} // namespace

std::string checkModuleLayering(std::string_view path, std::string_view header)
{
    for (const auto& layering : layeredModules()) {
        if (!path.starts_with(layering.folder))
            continue;
        const auto relativePath = path.substr(layering.folder.size());
        const auto from = layerIndex(layering, relativePath);
        if (!from)
            return std::string(firstComponent(relativePath)) + " has no layer in " + std::string(layering.folder);
        if (!header.starts_with(layering.includePrefix))
            continue;
        const auto target = header.substr(layering.includePrefix.size());
        const auto to = layerIndex(layering, target);
        if (!to || firstComponent(relativePath) == firstComponent(target) || *to < *from)
            continue;
        return std::string(relativePath) + " includes " + std::string(header) + ", which does not stand below it";
    }
    return {};
}

} // namespace halab::test

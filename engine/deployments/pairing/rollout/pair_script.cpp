#include "pairing/rollout/pair_script.h"

#include "base/shell_quote.h"
#include "base/text.h"
#include "deploy/pair_files.h"
#include "export/plan.h"

#include <algorithm>
#include <functional>

namespace halab::pairing {

namespace {

using deploy::ServerKind;

constexpr char scriptUsage[] = R"sh(, which also updates it. It keeps the second machine like the first.
#
# On the first machine:
#   sh pair.sh start     copies the files, and starts the second machine's servers
#   sh pair.sh sync      after each change: validates, copies, reloads both replicas, and compares them
#                        with units, it stops if the files beside it are not installed. --installed goes on anyway
#   sh pair.sh compare   only compares
#   sh pair.sh test      makes the second Alertmanager deliver a test alert to each receiver
#   sh pair.sh test LABEL=VALUE...   does that for one alert with these labels
# On the second machine:
#   sh pair.sh remove    removes its servers and the copied files. Their data stays
#
# It needs ssh to the second machine, and sudo on both. PAIR_SSH=USER@HOST names another login.
# shellcheck disable=SC2030,SC2031,SC2086,SC2088,SC2317 # subshells, lists of words, a literal ~, and indirect calls
set -eu
umask 022
fail() { printf '%s\n' "$*" >&2 && exit 1; }

# ---- This pair

)sh";

std::string quoteScriptWord(const std::string& text) { return text.empty() ? "''" : quotedForShell(text); }

std::string formatFunction(const std::string& name, const std::string& lines)
{
    return name + "() {\n" + (lines.empty() ? "  :\n" : lines) + "}\n";
}

template <class Texts> std::string formatListFunction(const std::string& name, const Texts& texts)
{
    return formatFunction(name,
        joined(texts, "", [](const std::string& text) { return "  printf '%s\\n' " + quotedForShell(text) + "\n"; }));
}

/// Returns a function whose first argument is a server of this machine, and that runs its `command`.
std::string formatServerFunction(
    const MachineSync& sync, const std::string& name, const std::function<std::string(const SyncedServer&)>& command)
{
    std::string cases;
    for (const SyncedServer& server : sync.servers)
        cases += std::string("  ") + (server.isSecond ? "second:" : "first:") + quotedForShell(server.name) + ") " +
            command(server) + " ;;\n";
    return formatFunction(name, "  case $side:$1 in\n" + cases + "  esac\n");
}

std::string formatPrint(const std::string& text) { return "printf '%s\\n' " + quoteScriptWord(text); }

std::string formatServerSelection(const MachineSync& sync)
{
    std::string cases, alertmanager;
    for (const bool isSecond : {false, true}) {
        std::vector<std::string> names;
        for (const ServerKind kind : {ServerKind::Alertmanager, ServerKind::Prometheus})
            for (const SyncedServer& server : sync.servers)
                if (server.kind == kind && server.isSecond == isSecond) {
                    names.push_back(server.name);
                    alertmanager = kind == ServerKind::Alertmanager ? server.name : alertmanager;
                }
        cases += std::string(isSecond ? "  second" : "  first") + ") servers=" + quoteScriptWord(joined(names, " ")) +
            " alertmanager=" + quoteScriptWord(alertmanager) + " ;;\n";
    }
    return formatFunction("select_servers", "  case $side in\n" + cases + "  esac\n");
}

std::string formatListEntry(const SyncedPath& entry)
{
    using enum SyncedPath::Kind;
    const std::string paths =
        (entry.source.empty() ? "" : quotedForShell(entry.source) + " ") + quotedForShell(entry.path) + "\n";
    switch (entry.kind) {
    case ServerFile:
        return "  add_tree file '' " + paths;
    case LoginFile:
        return "  add_tree file - " + paths;
    case UnitFile:
        return "  add_tree unit " + std::string(entry.source.empty() ? "'' " : "root:root ") + paths;
    case Program:
        return "  add_tree program '' " + paths;
    case DataFolder:
        return "  add_folder data " + paths;
    case EmptyFolder:
        return "  add_folder folder " + paths;
    }
    return {};
}

std::string formatFileLists(const MachineSync& sync)
{
    std::string configurations, files;
    for (const SyncedServer& server : sync.servers)
        for (const std::string& path : server.configurations) {
            const auto hasSibling = [&](const SyncedServer& other) {
                return other.isSecond && other.kind == server.kind;
            };
            if (std::ranges::any_of(sync.servers, hasSibling))
                configurations += std::string("  [ $side != ") + (server.isSecond ? "second" : "first") +
                    " ] || add_named " + quotedForShell(server.name) + " " + quotedForShell(path) + "\n";
        }
    // The first entry of a path counts. A data folder must not be listed as the mere parent of a file.
    auto paths = std::vector(sync.paths.begin(), sync.paths.end());
    const auto others = std::ranges::stable_partition(
        paths, [](const auto& entry) { return entry.kind == SyncedPath::Kind::DataFolder; });
    files += joined(std::ranges::subrange(paths.begin(), others.begin()), "", formatListEntry);
    files += "  list_configurations\n" + joined(others, "", formatListEntry);
    if (!sync.variables.empty())
        files += "  add_variables " + joined(sync.variables, " ", quotedForShell) + "\n";
    return formatFunction("list_configurations", configurations) + formatFunction("list_files", files) +
        formatListFunction("excluded_paths", sync.excludedPaths) +
        formatListFunction("packaged_paths", sync.packagedPaths);
}

std::string formatCheckCommand(const SyncedServer& server)
{
    const std::string check =
        (server.features.empty() ? "" : quotedForShell("--enable-feature=" + server.features) + " ") +
        (server.kind == ServerKind::Prometheus ? "check config " : "check-config ");
    return server.configurations.empty()
        ? ":"
        : "check_with_tool \"$1\" " + check + quotedForShell(server.configurations.front());
}

std::string formatReceiverTests(const MachineSync& sync)
{
    const auto formatSeconds = [](Duration time) {
        return std::to_string(std::chrono::ceil<std::chrono::seconds>(time).count());
    };
    std::string lines;
    for (const ReceiverTest& test : sync.receiverTests)
        lines += "  try_receiver " + quoteScriptWord(test.receiver) + " " + quoteScriptWord(test.integrations) + " " +
            formatSeconds(test.earliest) + " " + formatSeconds(test.latest) + test.labels + "\n";
    for (const std::string& receiver : sync.receiversWithoutTest)
        lines += "  " + formatPrint("Not tried: " + receiver + ". Give the labels that lead there.") + "\n";
    return formatFunction("try_receivers", lines.empty() ? "  fail 'No receiver has an integration.'\n" : lines);
}

/// Returns the command that prints the path on the machine for the path $2 in the server's container.
std::string formatMountLookup(const SyncedServer& server)
{
    auto mounts = server.mounts;
    std::ranges::stable_sort(mounts, std::greater(), [](const SyncedMount& mount) { return mount.target.size(); });
    std::string out = "case $2/ in\n";
    for (const SyncedMount& mount : mounts) {
        const std::string target = quotedForShell(mount.target);
        out += "    " + target + "/*) " +
            (mount.source.empty() ? "" : formatPrint(mount.source) + "\"${2#" + target + "}\" | sed 's|^[.]/||' ") +
            ";;\n";
    }
    return out + "    esac";
}

std::string formatComposeSettings(const MachineSync& sync)
{
    const auto listTargets = [](const SyncedServer& server) {
        std::string out = "printf '%s\\n'";
        for (const SyncedMount& mount : server.mounts)
            out += mount.source.empty() ? "" : " " + quotedForShell(mount.target);
        return out;
    };
    const std::string firstFiles =
        joined(sync.firstComposeFiles, "", [](const std::string& file) { return " -f " + quotedForShell(file); });
    return formatFunction("compose",
               "  case $side in\n  first) docker compose" + firstFiles + " \"$@\" ;;\n  second) docker compose -f " +
                   quotedForShell(sync.secondComposeFile) + " \"$@\" ;;\n  esac\n") +
        "start_container() { compose up -d " + (sync.buildsImage ? "--build " : "") + "\"$1\"; }\n" +
        formatServerFunction(sync, "source_of", formatMountLookup) +
        formatServerFunction(sync, "mounts_of", listTargets) +
        formatServerFunction(sync, "has_fixed_address",
            [](const SyncedServer& server) { return server.hasFixedAddress ? "true" : "false"; });
}

std::string formatSystemdSettings(const MachineSync& sync)
{
    const auto formatComparison = [](const SyncedServer& server) {
        return server.ownFolder.empty() ? ":"
                                        : "compare_with_installed \"$1\" " +
                quotedForShell(server.configurations.front()) + " " + quotedForShell(server.ownFolder);
    };
    return formatListFunction("required_programs", sync.requiredPrograms) +
        formatServerFunction(sync, "find_uninstalled", formatComparison) +
        formatServerFunction(sync, "user_of", [](const SyncedServer& server) { return formatPrint(server.user); });
}

} // namespace

std::string formatPairScript(const MachineSync& sync)
{
    const bool isCompose = sync.runtime == MachineSync::Runtime::Compose;
    // The user's texts never pass through a template, so they cannot fill one of its placeholders.
    std::string out = std::string(deploy::pairScriptHeader) + scriptUsage;
    out += "second=${PAIR_SSH:-" + sync.machines.back() + "} folder=" + secondMachineFolder + "\n";
    out += formatServerSelection(sync) + formatFileLists(sync);
    out += formatServerFunction(
        sync, "program_of", [](const SyncedServer& server) { return "echo " + exports::programName(server.kind); });
    out += formatServerFunction(
        sync, "address_of", [](const SyncedServer& server) { return formatPrint(server.webAddress); });
    out += formatServerFunction(
        sync, "working_folder_of", [](const SyncedServer& server) { return formatPrint(server.workingFolder); });
    out += formatServerFunction(sync, "tool_of", [](const SyncedServer& server) { return formatPrint(server.tool); });
    out += formatServerFunction(
        sync, "accepts_signal", [](const SyncedServer& server) { return server.acceptsSignal ? "true" : "false"; });
    out += formatServerFunction(sync, "check_configuration", formatCheckCommand) + formatReceiverTests(sync);
    out += isCompose ? formatComposeSettings(sync) : formatSystemdSettings(sync);
    return out + copyShellFunctions() + (isCompose ? composeShellFunctions() : systemdShellFunctions()) +
        commandShellFunctions();
}

} // namespace halab::pairing
